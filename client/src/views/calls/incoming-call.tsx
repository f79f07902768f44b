/** Rings, and offers to answer or decline. It takes no focus, so typing cannot answer by accident. */
import { type ReactNode, useEffect } from "react";
import { createPortal } from "react-dom";
import { Phone, PhoneOff, Video } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Calls, LiveCall } from "../../runtime/calls/api.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { playTone } from "./tones.ts";
import { useCallKey } from "./use-call-key.ts";
import { control, useJoin } from "./use-calls.ts";

interface IncomingCallProps {
  readonly calls: Calls;
  readonly call: LiveCall;
  /** The user is in another call, which answering ends. */
  readonly isBusy: boolean;
}

export function IncomingCall({ calls, call, isBusy }: IncomingCallProps): ReactNode {
  const join = useJoin(calls);
  const { name: group = "", others = [] } =
    useMaybeObservable(useApp().space(call.space)?.description) ?? {};
  const { member, name = "" } = call.caller ?? {};
  const answer = (video: boolean): void =>
    join(call, { kind: "join", video, showsVideo: call.hasVideo });
  const decline = (): void => control(calls, (controls) => controls.decline(call));
  useCallKey("a", () => answer(false));
  useCallKey("x", decline);
  useEffect(() => (isBusy ? undefined : playTone("ring")), [isBusy]);
  return createPortal(
    // React Aria skips elements with this attribute when a dialog makes the page inert.
    <section className="incoming-call" aria-label={t("Incoming call")} data-react-aria-top-layer>
      <div className="incoming-call-who">
        <Avatar id={member} name={name} size={36} />
        <p className="row-text" role="alert" translate="no">
          <span className="row-title">
            {call.hasVideo
              ? t("Video call from {name}", { name })
              : t("Voice call from {name}", { name })}
          </span>
          {others.length > 1 && <bdi className="text-aside">{group}</bdi>}
          {isBusy && <span className="text-aside">{t("Answering ends your current call.")}</span>}
        </p>
      </div>
      <div className="button-row">
        <Button look="danger" icon={<PhoneOff aria-hidden />} onPress={decline}>
          {t("Decline", { context: "call" })}
        </Button>
        <Button look="primary" icon={<Phone aria-hidden />} onPress={() => answer(false)}>
          {t("Answer", { context: "call" })}
        </Button>
        {call.hasVideo && (
          <Button look="primary" icon={<Video aria-hidden />} onPress={() => answer(true)}>
            {t("Answer with video")}
          </Button>
        )}
      </div>
    </section>,
    document.body,
  );
}
