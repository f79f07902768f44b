/**
 * The codes that say why a session or connection ended, and when to reconnect (docs/protocol.md
 * section 8.2). They are also the WebSocket close codes.
 */
import type { RefusalFault } from "../log/refusal.ts";

export const codes = {
  closed: 1000,
  goingAway: 1001,
  restart: 1012,
  malformed: 4400,
  unproven: 4401,
  forbidden: 4403,
  unknownSpace: 4404,
  noCommonVersion: 4406,
  deadline: 4408,
  entryRefused: 4409,
  tooLarge: 4413,
  tooFast: 4429,
  slowReader: 4430,
  outOfTurn: 4431,
  unavailable: 4503,
  quota: 4507,
} as const;

export type Code = (typeof codes)[keyof typeof codes];

/** Maps the reason for rejecting data or a signature to its code. */
export function codeOfFault(fault: RefusalFault): Code {
  switch (fault) {
    case "version":
      return codes.noCommonVersion;
    case "size":
      return codes.tooLarge;
    case "form":
    case "type":
      return codes.malformed;
    case "foreign":
    case "forged":
      return codes.entryRefused;
  }
}

const known: ReadonlySet<number> = new Set(Object.values(codes));

export const isCode = (value: number): value is Code => known.has(value);

export type Return = "soon" | "after a minute" | "when something changed";

/** When to reconnect after each code, if the peer gave no delay. */
export const returnAfter: Readonly<Record<Code, Return>> = {
  [codes.closed]: "soon",
  [codes.goingAway]: "soon",
  [codes.restart]: "soon",
  [codes.malformed]: "after a minute",
  [codes.unproven]: "when something changed",
  [codes.forbidden]: "when something changed",
  [codes.unknownSpace]: "when something changed",
  [codes.noCommonVersion]: "when something changed",
  [codes.deadline]: "soon",
  [codes.entryRefused]: "after a minute",
  [codes.tooLarge]: "after a minute",
  [codes.tooFast]: "after a minute",
  [codes.slowReader]: "soon",
  [codes.outOfTurn]: "after a minute",
  [codes.unavailable]: "soon",
  [codes.quota]: "when something changed",
};

/** Clients recognise the hello limit by this detail of `tooFast`, so it must not be reworded. */
export const helloLimitDetail = "too many hellos";

/** The detail with which a relay refuses to store a revoked invite again. Devices compare it. */
export const inviteRevoked = "the invite was revoked";
