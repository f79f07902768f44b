/** Shows an incoming call above everything, and the current call as a bar above the content. */
import { type ReactNode, useEffect } from "react";
import { Maximize2 } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Calls, CurrentCall } from "../../runtime/calls/api.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useLate, useObservable } from "../../ui/observable.ts";
import { keepScreenOn } from "../../ui/wake-lock.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { CallButtons } from "./call-buttons.tsx";
import { CallPhase, CallProblems, useCallName } from "./call-facts.tsx";
import { cameraLimitText, captureText, namesOf } from "./call-words.ts";
import { IncomingCall } from "./incoming-call.tsx";
import { playTone } from "./tones.ts";
import { useCallKey } from "./use-call-key.ts";
import { control } from "./use-calls.ts";
import "./calls.css";

export { endText } from "./call-words.ts";

/** The bar appears where *Answer* or *Join call* was, so it must not take a second tap. */
const doubleTapMs = 600;

export function CallBars({ calls }: { readonly calls: Calls }): ReactNode {
  const current = useObservable(calls.current);
  const incoming = useObservable(calls.live).find(({ caller }) => caller !== undefined);
  const toggleMuted = (): void =>
    control(calls, (controls) => controls.setMuted(calls.capture.get()?.isMuted !== true));
  useCallKey("s", toggleMuted, current !== undefined && current.phase !== "preparing");
  useCallKey("x", () => control(calls, (controls) => controls.hangUp()), incoming === undefined);
  return (
    <>
      {current && <CallBar calls={calls} call={current} />}
      {incoming && (
        <IncomingCall key={incoming.space} calls={calls} call={incoming} isBusy={!!current} />
      )}
    </>
  );
}

function CallBar({
  calls,
  call,
}: {
  readonly calls: Calls;
  readonly call: CurrentCall;
}): ReactNode {
  const { show } = useAppNavigation();
  const name = useCallName(call);
  const problem = useObservable(calls.capture)?.problem;
  const isRinging = call.phase === "ringing";
  const isSteady = useLate(doubleTapMs);
  // A phone that turns its screen off can take the microphone away.
  useEffect(keepScreenOn, []);
  useEffect(() => (isRinging ? playTone("ringback") : undefined), [isRinging]);
  useEffect(() => calls.onCameraLimit.on(() => showNotice(cameraLimitText())), [calls]);
  useEffect(() => {
    if (problem !== undefined && problem.source !== "microphone") showNotice(captureText(problem));
  }, [problem]);
  return (
    <section className="call-bar" aria-label={t("Current call")}>
      <div className="call-bar-line" data-new={!isSteady || undefined}>
        <BareButton className="call-bar-summary" onPress={() => show({ kind: "call" })}>
          <Maximize2 aria-hidden />
          <span className="visually-hidden">{t("Show call")}</span>
          <span className="row-text">
            <bdi className="truncated call-name">{name}</bdi>
            <span className="truncated">
              <CallPhase call={call} />
              <Activity calls={calls} call={call} />
            </span>
          </span>
        </BareButton>
        <CallButtons calls={calls} isCompact />
      </div>
      <CallProblems calls={calls} call={call} />
    </section>
  );
}

/** Says who is speaking, and whose video the bar hides. */
function Activity({
  calls,
  call,
}: {
  readonly calls: Calls;
  readonly call: CurrentCall;
}): ReactNode {
  const speaking = useObservable(calls.speaking);
  const speakers = call.participants.filter(({ key }) => speaking.includes(key));
  const visible = call.participants.filter(
    ({ video, link }) => video !== "off" && link === "connected",
  );
  return (
    <>
      {speakers.length > 0 && ` · ${t("Speaking: {names}", { names: namesOf(speakers) })}`}
      {visible.length > 0 && ` · ${t("Video: {names}", { names: namesOf(visible) })}`}
    </>
  );
}
