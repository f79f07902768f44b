/** The name, length and problems of a call, for its bar and its dialog. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { formatCallLength } from "../../model/chat/call-messages.ts";
import type { CallPlace, Calls, CurrentCall } from "../../runtime/calls/api.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { callProblems, phaseText } from "./call-words.ts";
import { control } from "./use-calls.ts";

export function useCallName(place: CallPlace | undefined): string {
  const app = useApp();
  const space = place && app.space(place.space);
  const row = useMaybeObservable(space?.chat.channels)?.find(({ id }) => id === place?.channel);
  const { kind, isDirect, name = "" } = useMaybeObservable(space?.description) ?? {};
  return isDirect ? name : `#${kind === "conversation" ? name : (row?.name ?? "")}`;
}

export function CallPhase({ call }: { readonly call: CurrentCall }): ReactNode {
  const text = phaseText(call);
  return (
    <span className="call-phase">
      <output>{text}</output>
      {text === undefined && call.sinceMs !== undefined && <CallLength sinceMs={call.sinceMs} />}
    </span>
  );
}

function CallLength({ sinceMs }: { readonly sinceMs: number }): ReactNode {
  const nowMs = Math.max(useNow(1_000), sinceMs);
  return <bdi dir="ltr">{formatCallLength(Math.round((nowMs - sinceMs) / 1_000))}</bdi>;
}

export function CallProblems({
  calls,
  call,
}: {
  readonly calls: Calls;
  readonly call: CurrentCall;
}): ReactNode {
  const { problem, isSoundBlocked } = useObservable(calls.capture) ?? {};
  const problems = callProblems(call, problem);
  if (isSoundBlocked) problems.push(t("Your browser has paused the call’s sound."));
  if (problems.length === 0) return null;
  return (
    <p className="call-problems" role="alert">
      {problems.join(" ")}{" "}
      {isSoundBlocked && (
        <Button size="small" onPress={() => control(calls, (controls) => controls.startSound())}>
          {t("Turn sound on")}
        </Button>
      )}
    </p>
  );
}
