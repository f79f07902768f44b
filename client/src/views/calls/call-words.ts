/** The sentences that explain a call's state. */
import { t } from "../../language/t.ts";
import { camerasMax, participantsMax } from "../../model/calls/call-limits.ts";
import { formatNames } from "../../language/formatting.ts";
import type { CaptureProblem } from "../../platform/call-port.ts";
import type { CallEnd, CallMember, CallParticipant, CurrentCall } from "../../runtime/calls/api.ts";

export function endText(end: CallEnd): string {
  if (typeof end === "object") return captureText(end);
  switch (end) {
    case "hung up":
    case "ended":
      return t("The call has ended.");
    case "lost":
      return t("The call has ended, because the connection was lost.");
    case "declined":
      return t("The call was declined.");
    case "unable":
      return t(
        "The call was answered on a device that cannot connect, because this relay has no TURN server.",
      );
    case "no answer":
      return t("Nobody answered the call.");
    case "full":
      return t("This call is full. Its limit is {count} participants.", { count: participantsMax });
    case "removed":
      return t("The call has ended, because this device no longer has access to the chat.");
    case "offline":
      return t("Calls need a connection, and you are offline.");
    case "relay failed":
      return t("The relay is not responding. Try again when you are connected.");
    case "unsupported":
      return t("This browser cannot make calls, because WebRTC is turned off or missing.");
    case "not allowed":
      return t("You cannot start a call here.");
    case "in another tab":
      return t("You are already in a call in another tab.");
    case "needs TURN":
      return t(
        "With “Hide my IP address”, calls need a TURN server, and this relay has none. Ask its operator, or turn that setting off.",
      );
  }
}

export function captureText({ source, reason }: CaptureProblem): string {
  if (reason === "system") return blockedBySystemText(source);
  if (source === "screen") return t("Your screen could not be shared.");
  if (source === "camera") {
    if (reason === "missing") return t("No camera was found.");
    return reason === "busy"
      ? t("The camera could not be started. Another app may be using it.")
      : t("The camera is blocked. Allow it for this site in your browser’s settings.");
  }
  if (reason === "missing") return t("No microphone was found.");
  return reason === "busy"
    ? t("The microphone could not be started. Another app may be using it.")
    : t("The microphone is blocked. Allow it for this site in your browser’s settings.");
}

function blockedBySystemText(source: CaptureProblem["source"]): string {
  if (source === "screen")
    return t(
      "Your system blocks screen sharing. Allow this browser under Screen Recording in its privacy settings.",
    );
  return source === "camera"
    ? t(
        "Your system blocks the camera. Allow this browser to use it in the system’s privacy settings.",
      )
    : t(
        "Your system blocks the microphone. Allow this browser to use it in the system’s privacy settings.",
      );
}

/** Names each member once, however many of their devices take part. */
export const namesOf = (participants: readonly CallMember[]): string =>
  formatNames([...new Map(participants.map(({ member, name }) => [member, name])).values()]);

export const cameraLimitText = (): string =>
  t("Your video is off. A call’s limit is {count} cameras or screens.", { count: camerasMax });

/** Undefined once the user is connected to somebody. The call's length is shown then. */
export function phaseText({ phase, participants }: CurrentCall): string | undefined {
  if (phase === "preparing") return t("Waiting for the microphone…");
  if (phase === "calling") return t("Calling…");
  if (phase === "ringing") return t("Ringing…");
  const links = participants.map(({ link }) => link).filter((link) => link !== "blocked");
  if (links.length === 0) return t("Waiting for others…");
  if (links.includes("connected")) return undefined;
  return links.includes("reconnecting") ? t("Reconnecting…") : t("Connecting…");
}

export function linkText({ link }: CallParticipant): string | undefined {
  if (link === "connected") return undefined;
  if (link === "blocked") return t("Blocked");
  if (link === "unreachable") return t("No connection");
  return link === "connecting" ? t("Connecting…") : t("Reconnecting…");
}

function unreachedText({ unreached, hasRelay }: CurrentCall): string {
  const names = formatNames(unreached);
  return hasRelay
    ? t(
        "This call is not ringing for {names}. Skein may be closed, offline or muted on their devices.",
        { names },
      )
    : t("This call is not ringing for {names}, because there is no connection to the relay.", {
        names,
      });
}

/** Explains why somebody cannot hear the user, or the reverse. */
export function callProblems(call: CurrentCall, problem: CaptureProblem | undefined): string[] {
  const namesWith = (link: CallParticipant["link"]): string =>
    namesOf(call.participants.filter((each) => each.link === link));
  const has = (link: CallParticipant["link"]): boolean =>
    call.participants.some((each) => each.link === link);
  return [
    problem?.source === "microphone" && captureText(problem),
    call.unsupported.length > 0 &&
      t("This call cannot ring for {names}. None of their devices supports calls.", {
        names: formatNames(call.unsupported),
      }),
    call.unreached.length > 0 && unreachedText(call),
    has("unreachable") &&
      t("There is no connection to {names}, so you cannot hear each other. Skein keeps trying.", {
        names: namesWith("unreachable"),
      }),
    has("unreachable") &&
      !call.mayHaveTurn &&
      t("Some networks need a TURN server, and this relay has none."),
    has("blocked") &&
      t("You have blocked {names}, so you cannot hear each other.", {
        names: namesWith("blocked"),
      }),
  ].filter((text) => text !== false);
}
