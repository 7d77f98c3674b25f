// The questions that each tutorial and guide of the manual answers. The search ranks them as it ranks a scenario's questions.

import type { Lang } from "../../publish/share/subject.ts";

export const GUIDE_QUESTIONS: Record<string, Record<Lang, string>> = {
  "check-restart": {
    en: "Is a broker safe to restart? | Can I stop this broker now? | Will a restart cause an outage or a loss? | What should I check before a broker shutdown?",
    ko: "브로커를 재시작해도 안전한가요? | 지금 브로커를 내려도 되나요? | 재시작하면 장애나 유실이 생기나요? | 브로커 종료 전에 무엇을 확인하나요?",
  },
  "choose-settings": {
    en: "Which settings should I choose? | What are the recommended settings for production?",
    ko: "어떤 설정을 골라야 하나요? | 운영 환경의 권장 설정은 무엇인가요?",
  },
  deployment: { en: "How do I host my own copy of the site?", ko: "사이트를 직접 호스팅하려면 어떻게 하나요?" },
  embedding: { en: "How do I embed a figure in my site?", ko: "내 사이트에 그림을 임베드하려면 어떻게 하나요?" },
  explorer: { en: "What are the fewest faults that lose a record?", ko: "레코드가 유실되는 최소 장애는 무엇인가요?" },
  files: { en: "What does this broker log or checkpoint file mean?", ko: "브로커 로그나 체크포인트 파일은 어떻게 해석하나요?" },
  hazards: { en: "Which operations are risky in Kafka 4?", ko: "Kafka 4에서 위험한 운영 작업은 무엇인가요?" },
  hosts: { en: "Which site generators can show a figure?", ko: "어떤 사이트 생성기에서 그림을 쓸 수 있나요?" },
  "my-application": {
    en: "Can my application lose records? | Can a Spring application lose records? | Can Spring write or process a duplicate? | Are my Spring settings safe?",
    ko: "내 애플리케이션에서 레코드가 유실되나요? | 스프링에서 레코드가 유실되나요? | 스프링에서 중복 처리가 생기나요? | 스프링 설정이 안전한가요?",
  },
  "my-cluster": {
    en: "Which of my brokers can I restart? | Is my cluster safe? | How do I check a reassignment plan?",
    ko: "어느 브로커를 재시작해도 되나요? | 내 클러스터는 안전한가요? | 재할당 계획은 어떻게 확인하나요?",
  },
  pictures: { en: "How do I export a picture?", ko: "그림을 이미지로 내보내려면 어떻게 하나요?" },
  playground: { en: "How do I compare two cluster designs?", ko: "두 클러스터 설계는 어떻게 비교하나요?" },
  queries: { en: "Why did an event of my run happen?", ko: "실행에서 어떤 이벤트가 왜 일어났나요?" },
  releases: { en: "What changes when I upgrade?", ko: "업그레이드하면 무엇이 바뀌나요?" },
  "scenario-guide": { en: "How do I write my own scenario?", ko: "시나리오는 어떻게 작성하나요?" },
  snapshot: { en: "How does Highwater read a running cluster with TLS or SASL?", ko: "실행 중인 클러스터에는 어떻게 연결하나요?" },
  tutorial: { en: "How do I put a figure into a blog post?", ko: "블로그 글에 그림을 넣으려면 어떻게 하나요?" },
  writing: { en: "How do I share or publish a note?", ko: "노트는 어떻게 공유하거나 게시하나요?" },
};
