/**
 * The form for joining a space. The user pastes or opens a link, previews the space and inviter,
 * and then confirms. An invalid link stays in the field with an explanation. The link is a secret,
 * so it is never logged or left in the address bar.
 */
import { type ReactNode, useEffect, useRef, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Place } from "../../model/places/place.ts";
import { usePhone } from "../../ui/media.ts";
import { retryWhileBusy } from "../../engine/api/invite-retry.ts";
import type { InvitePreview, InviteRefusal } from "../../engine/api/invites.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { JoinRequestList } from "./join-request-list.tsx";
import { JoinPreview } from "./join-preview.tsx";
import { JoinWait } from "./join-wait.tsx";
import { refusalWords } from "../../engine/api/refusal-text.ts";
import { Form } from "../../ui/form.tsx";
import "./join-form.css";

type Step =
  | { readonly kind: "link"; readonly refusal?: InviteRefusal }
  | { readonly kind: "reading" }
  | { readonly kind: "preview"; readonly preview: InvitePreview };

export interface JoinFormProps {
  /** The link that the user opened, if any. It is checked immediately. */
  readonly link: string | undefined;
  /** `place` is where the new member should start. */
  readonly onJoined: (space: SpaceTag, place: Place) => void;
  /** Called with each link that the user submits. */
  readonly onRead?: (link: string) => void;
  /** Shown in place of the button that joins with `link`. */
  readonly installFirst?: ReactNode;
  readonly onCancel: (() => void) | undefined;
  readonly startsFocused?: boolean;
}

export function JoinForm({
  link: opened,
  onJoined,
  onRead,
  installFirst,
  onCancel,
  startsFocused = false,
}: JoinFormProps) {
  const { app, show } = useAppNavigation();
  const isPhone = usePhone();
  const [link, setLink] = useState(opened ?? "");
  const [step, setStep] = useState<Step>({ kind: opened === undefined ? "link" : "reading" });
  const [waitMs, setWaitMs] = useState<number>();
  /** Aborted when the link in the field changes, so that late replies are ignored. */
  const attempt = useRef<AbortController>(undefined);
  useEffect(() => () => attempt.current?.abort(), []);
  const begin = () => {
    attempt.current?.abort();
    attempt.current = new AbortController();
    return { signal: attempt.current.signal, onWait: setWaitMs };
  };

  const read = (text: string) => {
    const retrying = begin();
    setStep({ kind: "reading" });
    retryWhileBusy(() => app.readInvite(text.trim()), retrying)
      .catch(unreadable)
      .then((result) => {
        if (retrying.signal.aborted) return;
        if (result.kind === "refusal") setStep({ kind: "link", refusal: result });
        else setStep({ kind: "preview", preview: result });
      })
      .catch(() => {});
  };

  useEffect(() => {
    if (opened === undefined) return;
    // oxlint-disable-next-line react/set-state-in-effect -- it also starts a request
    setLink(opened);
    read(opened);
    // Run only when a different link is opened.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [opened, app]);

  if (step.kind === "preview") {
    const { preview } = step;
    const enter = (space: SpaceTag): void => {
      const channel = app
        .space(space)
        ?.chat.channels.get()
        .find(({ general }) => general)?.id;
      const opensChat = channel && !preview.isNote && (isPhone || opened !== undefined);
      onJoined(
        space,
        opensChat ? { kind: "channel", space, channel } : { kind: "space", space, list: undefined },
      );
    };
    return (
      <JoinPreview
        preview={preview}
        installFirst={link === opened && installFirst}
        waitMs={waitMs}
        onBack={() => {
          attempt.current?.abort();
          setStep({ kind: "link" });
        }}
        onJoin={() => {
          if (preview.mine !== undefined) {
            enter(preview.mine);
            return;
          }
          const retrying = begin();
          const refuse = (refusal: InviteRefusal): void => {
            if (!retrying.signal.aborted) setStep({ kind: "link", refusal });
          };
          if (preview.asks) {
            retryWhileBusy(() => app.joining.ask(link.trim()), retrying)
              .catch(unreadable)
              .then((result) => {
                if (result !== "asked") return refuse(result);
                setLink("");
                setStep({ kind: "link" });
              })
              .catch(() => {});
            return;
          }
          retryWhileBusy(() => app.join(link.trim()), retrying)
            .catch(unreadable)
            .then((result) => {
              if (typeof result !== "string") return refuse(result);
              enter(result);
              // An inviter who used a connection code instead of a relay is waiting for a reply
              // code.
              if (preview.relay === undefined) show({ kind: "by hand", space: result, code: link });
            })
            .catch(() => {});
        }}
      />
    );
  }

  const refusal = step.kind === "link" ? step.refusal : undefined;
  const advice = refusal === undefined ? undefined : refusalWords(refusal);
  return (
    <Form
      className="stack-loose"
      onSubmit={() => {
        if (link.trim() === "") return;
        onRead?.(link.trim());
        read(link);
      }}
    >
      <TextField
        label={t("Invite link")}
        value={link}
        onChange={(text) => {
          attempt.current?.abort();
          setLink(text);
          setStep({ kind: "link" });
        }}
        // Untranslated: the form of a link.
        placeholder="https://…/#/join/…"
        hint={t("Paste the whole invite link, or a connection code from someone nearby.")}
        problem={advice && `${advice.title}. ${advice.advice}`}
        startsFocused={startsFocused}
      />
      {waitMs !== undefined && <JoinWait waitMs={waitMs} />}
      <JoinRequestList />
      <div className="dialog-actions">
        {onCancel !== undefined && (
          <Button look="quiet" onPress={onCancel}>
            {t("Not now")}
          </Button>
        )}
        <Button
          submits
          look={link.trim() === "" ? "plain" : "primary"}
          isDisabled={link.trim() === ""}
          isBusy={step.kind === "reading"}
        >
          {step.kind === "reading"
            ? t("Checking …")
            : refusal === undefined
              ? t("View invite")
              : t("Try again")}
        </Button>
      </div>
    </Form>
  );
}

function unreadable(): InviteRefusal {
  return { kind: "refusal", reason: "relay unreachable", detail: "" };
}
