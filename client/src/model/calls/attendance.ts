/** Follows which line in the chat a session's call has and how long it lasts, and reports to that line. */
import type { CallReport } from "../chat/call-facts.ts";
import { ringFreshMs } from "./call-limits.ts";
import type { Participant } from "./participants.ts";

/** `line` is a message's name. */
export type Reporter = (line: string, report: CallReport) => void;

export type Unanswered = "cancelled" | "no answer" | "merged";

const linesMax = 16;

/** A name begins with its Lamport time, so an earlier line usually wins. Any shared order works. */
const byAge = (a: string, b: string): number =>
  Number.parseInt(a) - Number.parseInt(b) || (a < b ? -1 : 1);

export class Attendance {
  readonly #report: Reporter;
  /** The call's line, followed by those of members who called at the same time. */
  #lines: readonly string[] = [];
  #answeredAtMs: number | undefined;
  #accompaniedUntilMs = 0;
  #otherMembers = 0;
  #last: CallReport | undefined;
  /** The kind of the last report to each line. */
  readonly #told = new Map<string, CallReport["kind"]>();

  constructor(report: Reporter) {
    this.#report = report;
  }

  get line(): string | undefined {
    return this.#lines[0];
  }

  /** The call's length, counted from the arrival of its second member. */
  get seconds(): number {
    const sinceMs = this.#answeredAtMs ?? Infinity;
    return Math.max(0, this.#accompaniedUntilMs - sinceMs) / 1_000;
  }

  /** The report that applies if the user leaves now. */
  get parting(): CallReport {
    if (this.#answeredAtMs === undefined) return { kind: "cancelled", seconds: 0 };
    return { kind: this.#otherMembers > 1 ? "left" : "ended", seconds: Math.round(this.seconds) };
  }

  /** A slow disk can save the line after the session has ended. */
  addLine(line: string): void {
    this.#learn(line);
    this.#tell();
  }

  /** @param company the other members' participants. */
  follow(company: readonly Participant[], nowMs: number): void {
    this.#otherMembers = new Set(company.map(({ member }) => member)).size;
    if (company.length === 0) return;
    this.#answeredAtMs ??= nowMs;
    // A silent participant may be left over from an earlier call, and its silence is no talk.
    const heard = company.filter(({ heardAtMs }) => nowMs < heardAtMs + ringFreshMs);
    this.#accompaniedUntilMs =
      heard.length > 0 ? nowMs : Math.max(...company.map(({ heardAtMs }) => heardAtMs));
    for (const { status, heardAtMs } of heard) {
      if (status.seconds > 0)
        this.#answeredAtMs = Math.min(this.#answeredAtMs, heardAtMs - status.seconds * 1_000);
      if (status.line !== undefined) this.#learn(status.line);
    }
    this.#tell();
  }

  /** @param unanswered what to report if nobody joined. */
  finish(unanswered: Unanswered): void {
    this.#last = this.#answeredAtMs === undefined ? { kind: unanswered, seconds: 0 } : this.parting;
    this.#tell();
  }

  #learn(line: string): void {
    if (this.#lines.length < linesMax && !this.#lines.includes(line))
      this.#lines = [...this.#lines, line].sort(byAge);
  }

  #tell(): void {
    for (const line of this.#lines) {
      const report =
        line === this.line ? this.#standing : ({ kind: "merged", seconds: 0 } as const);
      if (report === undefined || report.kind === this.#told.get(line)) continue;
      this.#told.set(line, report.kind);
      this.#report(line, report);
    }
  }

  get #standing(): CallReport | undefined {
    if (this.#last !== undefined || this.#answeredAtMs === undefined) return this.#last;
    return { kind: "joined", seconds: 0 };
  }
}
