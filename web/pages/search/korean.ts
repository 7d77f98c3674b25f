// Divides a Korean word into terms. A morphological analyzer would need a dictionary of several megabytes.

const anyOf = (list: string) => `(?:${list.trim().split(/\s+/).join("|")})`;

const PARTICLE = anyOf("이 가 은 는 을 를 의 에 도 로 으로 와 과 랑 이랑 란 이란 이나 만 만큼 에서 에게 한테 보다 부터 까지 마다 처럼 끼리 밖에 들 씩 요");

/** The forms of 하다, 되다 and 이다, which turn a noun into a predicate. */
const PREDICATE = anyOf("하 한 할 함 합 해 했 되 된 될 됨 됩 돼 됐 시키 시켜 이 인 일 입 였");

const ENDING = anyOf(`
  나요 가요 까요 까 어요 아요 예요 에요 세요 네요 죠 니다 습니다 니까 습니까 다 는다 나 냐 는 던 고 게 기 지 지만 는지 은지 을까 을까요 은가요
  면 으면 려면 으려면 다면 는다면 라면 면서 데 는데 은데 더니 서 어서 아서 어도 아도 야 어야 아야 도록 거나 건가요
`);

const SUFFIXES = `${PREDICATE}?[었았]?${ENDING}?${PARTICLE}{0,2}`;

/** Question words, pronouns, bound nouns, and verbs that only carry grammar. */
const STOP_WORD = anyOf(`
  왜 뭐 뭔 뭘 무엇 무슨 어떤 어느 어떻 어떡 어때 누구 누 언제 어디 이유 방법 경우 뜻 의미 개념 역할 설명 궁금 알려 관련 대해 대한 때문 위해
  그 저 제 내 이거 이것 그것 그런 그러 그럼 것 거 건 걸 대 개 수 때 시 중 좀 꼭 잘 정말 진짜 혹시 그냥 너무 쉽게
  있 싶 않 안 주 줘 맞 났 난 날 생기 생겨 생길 발생 일어나 사용 카프카
`);

/** Also matches the suffixes that remain behind a synonym or an English word. */
const GRAMMAR = new RegExp(`^${STOP_WORD}?${SUFFIXES}$`);

/** A stem has one syllable only before a suffix that can't be mistaken. Many nouns end like a particle: 결과, 속도. */
const SHORT_STEM = new RegExp(`^(.)(?:[었았]?(?=..)${ENDING}|[은는을를에]|에[는도만서])$`);
const STEM = new RegExp(`^([값랙큐키]|.{2,}?)${SUFFIXES}$`);

/** Korean joins nouns without spaces, so each pair of the stem's syllables is a term. */
export function koreanTerms(word: string): string[] {
  if (GRAMMAR.test(word)) return [];
  const stem = (SHORT_STEM.exec(word) ?? STEM.exec(word))?.[1] ?? word;
  return stem.length === 1 ? [stem] : [...stem.slice(1)].map((_, index) => stem.slice(index, index + 2));
}

/** Unicode lists a syllable without a final consonant, and then its 27 forms with one. */
const SYLLABLE_FORMS = 28;

/** A pattern for the words that begin with a verb's stem. An ending can add a consonant to the stem: 멈추, 멈춘, 멈춥니다. */
export function verbPattern(stem: string): string {
  const last = stem.charCodeAt(stem.length - 1);
  const isOpen = (last - "가".charCodeAt(0)) % SYLLABLE_FORMS === 0;
  const ending = isOpen && stem.length > 1 ? `[${stem.slice(-1)}-${String.fromCharCode(last + SYLLABLE_FORMS - 1)}]` : stem.slice(-1);
  return `(?<![가-힣])${stem.slice(0, -1)}${ending}[가-힣]*`;
}
