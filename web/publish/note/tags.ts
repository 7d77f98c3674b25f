// The HTML elements that a note may contain. None of them runs code or changes how the rest of the page is parsed.

const names = (list: string) => new Set(list.split(/\s+/));

export const ALLOWED_TAGS = names(`a abbr address article aside audio b bdi bdo big blockquote br button caption center cite code col colgroup dd del details
  dfn div dl dt em figcaption figure font footer h1 h2 h3 h4 h5 h6 header hr i img input ins kbd label li mark meter nav ol p picture pre progress q rp rt
  ruby s samp section small source span strike strong sub summary sup table tbody td tfoot th thead time tr tt u ul var video wbr
  svg circle clippath defs ellipse g line lineargradient marker mask path pattern polygon polyline radialgradient rect stop text tspan use
  math mfrac mi mn mo mover mroot mrow msqrt msub msubsup msup mtable mtd mtext mtr munder munderover highwater-figure`);

export const TAGS_WITHOUT_END = names("br dd dt hr li p tbody td th thead tr wbr");
