// `npm run bench-note`: the time to render notes of growing size, without playing their figures.

import { renderNote } from "../../publish/note/render.ts";

const RUNS = 7;

const section = (number: number) => `## ${number}. 리더와 팔로워

${"팔로워는 **리더**에게 `Fetch` 요청을 보내고, 리더는 ==HW==를 올린다. [문서](https://example.org) %%메모%%\n".repeat(10)}
> [!tip] 설정
> - [x] ![[isr.png]] <b>List<String></b> {{ page.title }}

| 설정 | 값 |
|---|---|
| acks | all |

\`\`\`java
${'properties.put("acks", "all"); // 기본값\n'.repeat(5)}\`\`\`

`;

function measure(name: string, text: string): void {
  const times = Array.from({ length: RUNS }, () => {
    const start = performance.now();
    renderNote(text, { name, findImage: () => ({ url: "data:,", bytes: 0 }) }).toHtml([]);
    return performance.now() - start;
  });
  console.log(`${name}, ${text.length} characters: ${Math.min(...times).toFixed(1)} ms`);
}

// The largest note comes first, and warms up the compiler for the others.
for (const length of [1000, 100, 10]) measure(`${length} sections`, Array.from({ length }, (_, index) => section(index)).join(""));
measure("201 figures, refused", "```hw\nscenario two-crashes\n```\n".repeat(201));
