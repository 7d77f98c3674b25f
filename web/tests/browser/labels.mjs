// Measures the labels of a diagram with real fonts.

/** Runs in the page: counts a picture's labels, and lists those that are clipped or cover something. */
function measure(picture) {
  const context = document.createElement("canvas").getContext("2d");
  // A text's own box includes the font's line spacing, so the height is that of its glyphs.
  const inkOf = (text) => {
    const { fontWeight, fontSize, fontFamily } = getComputedStyle(text);
    context.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const glyphs = context.measureText(text.textContent);
    const { d: scale, f: origin } = text.getScreenCTM();
    const at = (offset) => origin + scale * (Number(text.getAttribute("y")) + offset);
    const { left, right } = text.getBoundingClientRect();
    return { left, right, top: at(-glyphs.actualBoundingBoxAscent), bottom: at(glyphs.actualBoundingBoxDescent) };
  };
  const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const contains = (a, b) => a.left <= b.left && b.right <= a.right && a.top <= b.top && b.bottom <= a.bottom;
  const defects = [];
  const signs = picture.querySelectorAll(".d-tile, .d-leader");
  // The loops below read a plain object much faster than a `DOMRect`.
  const withBox = (node) => ({ node, box: node.getBoundingClientRect().toJSON() });
  const boxes = [...signs].map(withBox);
  const allCards = [...picture.querySelectorAll(".d-card, .d-peer")].map(withBox);
  const whole = withBox(picture);
  const linePoints = [...picture.querySelectorAll(".trail, .track-line, .d-watermark")].flatMap((line) => {
    const matrix = line.getScreenCTM();
    return Array.from({ length: line.getTotalLength() / 3 }, (_, index) => line.getPointAtLength(index * 3).matrixTransform(matrix)).map(({ x, y }) => ({ x, y }));
  });
  const texts = picture.querySelectorAll("text");
  for (const node of texts) {
    const box = inkOf(node);
    const record = node.closest(".c, .producer, .consumer");
    // A sample in the legend is a tile that is followed by its sign.
    const isOwn = (other) => record?.contains(other.node) || (other.node === node.previousElementSibling && contains(other.box, box));
    const covered = boxes.find((other) => overlap(box, other.box) && !isOwn(other));
    if (covered) defects.push(`${node.textContent} overlaps ${covered.node.textContent || covered.node.classList}`);
    if (linePoints.some(({ x, y }) => box.left < x && x < box.right && box.top < y && y < box.bottom)) defects.push(`a line crosses ${node.textContent}`);
    // Panels are below the cards. Each has several boxes, and its title stands beside them.
    const diagram = node.closest(".diagram");
    const cards = allCards.filter((card) => diagram.contains(card.node));
    const touched = cards.find((card) => overlap(box, card.box));
    const frame = touched ?? cards.find((card) => card.node.matches(".d-card") && box.top < card.box.bottom) ?? whole;
    if (![frame, whole].every((outer) => contains(outer.box, box))) defects.push(`${node.textContent} is clipped`);
    boxes.push({ node, box });
  }
  return { defects, count: texts.length };
}

/** That function, as an argument for `page.evaluate`. */
export const labelMeasure = (page) => page.evaluateHandle(`(${measure})`);
