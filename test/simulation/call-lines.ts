/** The chat of a simulated call: what really happened under each line, and what each member reads. */
import {
  answerableMs,
  type CallFact,
  type CallOutcome,
  callOutcome,
  type CallReport,
  encodeCallReport,
} from "@skein/client/model/chat/call-facts.ts";
import type { Attestation } from "@skein/shared/crdt/op/amendment.ts";
import type { MemberId } from "@skein/shared/id/id.ts";

/** What the simulator saw a session do. It does not come from the reports. */
export interface Visit {
  readonly member: MemberId;
  /** Each line that it posted or announced. */
  readonly lines: Set<string>;
  /** The lines that it announced while it listed another member. */
  readonly talkedUnder: Set<string>;
  line?: string | undefined;
  talk?: { readonly fromMs: number; untilMs: number };
  end?: "hung up" | "crashed" | "by itself";
}

interface Line {
  readonly author: MemberId;
  readonly fact: CallFact;
  readonly attestations: Attestation[];
  readonly declined: Set<MemberId>;
  readonly rang: Set<MemberId>;
}

export class CallLines {
  readonly visits: Visit[] = [];
  readonly lines = new Map<string, Line>();
  readonly #reported = new Map<string, string>();

  post(author: MemberId, invited: number): string {
    const name = `${this.lines.size + 1}@line`;
    const fact = { hasVideo: false, invited };
    this.lines.set(name, { author, fact, attestations: [], declined: new Set(), rang: new Set() });
    return name;
  }

  report(member: MemberId, line: string, report: CallReport): void {
    const [key, value] = [`${member} ${line}`, `${report.kind} ${report.seconds}`];
    if (this.#reported.get(key) === value) return;
    this.#reported.set(key, value);
    this.lines.get(line)!.attestations.push({ member, data: encodeCallReport(report) });
  }

  outcome(name: string, reader: MemberId, isOld: boolean): CallOutcome {
    const { author, fact, attestations } = this.lines.get(name)!;
    return callOutcome(fact, attestations, {
      author,
      reader,
      ageMs: isOld ? answerableMs(fact) : 0,
    });
  }

  /** Call this once everybody has left. Returns what is untrue about the member's lines. */
  fault(reader: MemberId): string | undefined {
    for (const [name, { rang }] of this.lines) {
      const outcome = this.outcome(name, reader, true);
      if (!this.#isTrue(outcome, name, reader)) return `${reader} reads "${outcome}" in ${name}`;
      if (rang.has(reader) && this.outcome(name, reader, false) === "started")
        return `${reader} must wait for the outcome of ${name}, which rang`;
    }
    for (const { member, line, talk, end } of this.visits) {
      if (member !== reader || line === undefined || talk === undefined || end === "crashed")
        continue;
      const outcome = this.outcome(line, reader, true);
      const isCovered = typeof outcome === "number" || this.#isResumed(outcome, line, reader);
      if (!isCovered) return `${reader} talked, but reads "${outcome}" in ${line}`;
    }
    return undefined;
  }

  /** Another of the member's sessions moved the call to an earlier line, or crashed in it. */
  #isResumed(outcome: CallOutcome, name: string, reader: MemberId): boolean {
    const own = this.visits.filter(({ member, lines }) => member === reader && lines.has(name));
    return outcome === "merged" || (outcome === "answered" && own.some((v) => v.end === "crashed"));
  }

  #isTrue(outcome: CallOutcome, name: string, reader: MemberId): boolean {
    const { author, fact, declined } = this.lines.get(name)!;
    const visits = this.visits.filter(({ lines }) => lines.has(name));
    const talkers = visits.filter(({ talkedUnder }) => talkedUnder.has(name));
    const hasTalked = talkers.some(({ member }) => member === reader);
    const isCalled = fact.invited > 0 && reader !== author;
    const isAnswered = isCalled ? hasTalked : talkers.length > 0;
    if (typeof outcome === "number")
      return isAnswered && outcome <= Math.round(this.#talkSeconds());
    switch (outcome) {
      case "answered":
        return isAnswered;
      case "missed":
        return isCalled && !hasTalked && !declined.has(reader);
      case "declined":
        return !hasTalked && (isCalled ? declined.has(reader) : declined.size === fact.invited);
      case "cancelled": {
        const quit = visits.filter(({ member, end }) => member === reader && end !== "by itself");
        return reader === author && !hasTalked && quit.some(({ talk }) => talk === undefined);
      }
      case "no answer":
        return reader === author && !isAnswered && declined.size < fact.invited;
      case "nobody joined":
        return fact.invited === 0 && !isAnswered;
      case "merged":
        // The line is hidden only if its call went on under an earlier one.
        return this.visits.some(
          ({ line }) => Number.parseInt(line ?? name) < Number.parseInt(name),
        );
      case "started":
      case "unable":
        return false;
    }
  }

  #talkSeconds(): number {
    const talks = this.visits.flatMap(({ talk }) => talk ?? []);
    const fromMs = Math.min(...talks.map((each) => each.fromMs));
    return (Math.max(...talks.map(({ untilMs }) => untilMs)) - fromMs) / 1_000;
  }
}
