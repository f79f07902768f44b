/** The one-line sync status. Pressing it opens the sync panel. */
import { useEffect, useRef } from "react";
import { t } from "../../language/t.ts";
import { clock } from "../../platform/clock.ts";
import { rich } from "../../ui/rich.tsx";
import { announce } from "../../ui/announce.tsx";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { useHasLinkEnded } from "../common/is-guest-space.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { usePhone } from "../../ui/media.ts";
import { useLate, useNow, useObservable } from "../../ui/observable.ts";
import { Shape, type ShapeName } from "../../ui/shape.tsx";
import { isCalm, pillAside, pillLabel, type PillState } from "./pill-state.ts";
import { usePill } from "./use-pill.ts";
import "./sync-pill.css";

const shapes: Readonly<Record<PillState["kind"], ShapeName>> = {
  trouble: "alert",
  offline: "clock",
  retrying: "saving",
  syncing: "syncing",
  equal: "equal",
  alone: "tick",
};

export function SyncPill() {
  return useHasLinkEnded() ? null : <Pill />;
}

function Pill() {
  const { app, side, setSide } = useAppNavigation();
  const state = usePill();
  const nowMs = useNow(state.kind === "retrying" ? 500 : 60_000);
  const aside = pillAside(state);
  // The bar below already says that the user was removed.
  const isRemoved = useObservable(useSpace().isRemoved);
  // A strip during the first attempt would vanish on connecting, and move the page under a finger.
  const isStarting = !useLate(5_000) && state.kind === "retrying" && state.retryAtMs === undefined;
  const isIcon = usePhone() && (isCalm(state) || isStarting || isRemoved);
  const isOpen = side?.kind === "sync";
  // Announce only when the kind of state changes, not on every second of a countdown.
  const { kind } = state;
  const topic = kind === "alone" ? "equal" : kind;
  const spoken = useRef(topic);
  useEffect(() => {
    if (spoken.current === topic) return;
    spoken.current = topic;
    announce(t("Sync: {status}", { status: pillLabel(state, clock.now()) }));
  }, [topic, state]);
  return (
    <div className={`pill pill-${kind}${isIcon ? " pill-calm" : ""}`}>
      <BareButton
        className="pill-button"
        data-testid="sync-pill"
        data-state={kind}
        aria-expanded={isOpen}
        onPress={() => setSide(isOpen ? undefined : { kind: "sync" })}
      >
        <Shape of={"elsewhere" in state ? "clock" : shapes[state.kind]} />
        <span className={isIcon ? "visually-hidden" : "pill-words"}>
          {pillLabel(state, nowMs)}
          {aside !== undefined && <span className="pill-aside">{aside}</span>}
        </span>
      </BareButton>
      {!isIcon && state.kind === "retrying" && state.retryAtMs !== undefined && (
        <BareButton className="pill-now" onPress={() => app.connectNow()}>
          {rich("Now<hidden>, connect without waiting</hidden>", {
            hidden: <span className="visually-hidden" />,
          })}
        </BareButton>
      )}
    </div>
  );
}
