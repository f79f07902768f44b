/**
 * The form for joining a space. The user pastes or opens a link, previews the space and inviter,
 * and then confirms. An invalid link stays in the field with an explanation. The link is a secret,
 * so it is never logged or left in the address bar.
 */
import { useEffect, useRef, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { parseUrl } from "../../platform/parse-url.ts";
import { retryWhileBusy } from "../../runtime/api/invite-retry.ts";
import type { InvitePreview, InviteRefusal } from "../../runtime/api/invites.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { hueSeed } from "../../ui/hue.ts";
import { useNow } from "../../ui/observable.ts";
import { formatInviteExpiry } from "../../ui/time-words.ts";
import { OwnJoinRequests } from "./asked.tsx";
import { JoinWait } from "./join-wait.tsx";
import { refusalWords } from "../../runtime/api/refusal-words.ts";
import { roleWords } from "../common/role-words.ts";
import { Form } from "../../ui/form.tsx";
import "./join-form.css";

type Step =
  | { readonly kind: "link"; readonly refusal?: InviteRefusal }
  | { readonly kind: "reading" }
  | { readonly kind: "preview"; readonly preview: InvitePreview; readonly busy: boolean };

export interface JoinFormProps {
  /** The link that the user opened, if any. It is checked immediately. */
  readonly link: string | undefined;
  readonly onJoined: (space: SpaceTag) => void;
  readonly onCancel: (() => void) | undefined;
  readonly startsFocused?: boolean;
}

export function JoinForm({
  link: opened,
  onJoined,
  onCancel,
  startsFocused = false,
}: JoinFormProps) {
  const { app, show } = useAppNavigation();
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
        else setStep({ kind: "preview", preview: result, busy: false });
      })
      .catch(() => {});
  };

  useEffect(() => {
    if (opened === undefined) return;
    setLink(opened);
    read(opened);
    // Run only when a different link is opened.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [opened, app]);

  if (step.kind === "preview") {
    const { preview, busy } = step;
    return (
      <Preview
        preview={preview}
        busy={busy}
        waitMs={waitMs}
        onBack={() => {
          attempt.current?.abort();
          setStep({ kind: "link" });
        }}
        onJoin={() => {
          if (preview.mine !== undefined) {
            onJoined(preview.mine);
            return;
          }
          setStep({ ...step, busy: true });
          const retrying = begin();
          const refuse = (refusal: InviteRefusal): void => {
            if (!retrying.signal.aborted) setStep({ kind: "link", refusal });
          };
          if (preview.asks) {
            retryWhileBusy(() => app.ask(link.trim()), retrying)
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
              onJoined(result);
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
        if (link.trim() !== "") read(link);
      }}
    >
      <TextField
        label="Invite link"
        value={link}
        onChange={(text) => {
          attempt.current?.abort();
          setLink(text);
          setStep({ kind: "link" });
        }}
        placeholder="https://…/#/join/…"
        hint="Paste the whole invite link, or a connection code from someone nearby."
        problem={advice && `${advice.title}. ${advice.advice}`}
        startsFocused={startsFocused}
      />
      {waitMs !== undefined && <JoinWait waitMs={waitMs} />}
      <OwnJoinRequests />
      <div className="dialog-actions">
        {onCancel !== undefined && (
          <Button look="quiet" onPress={onCancel}>
            Not now
          </Button>
        )}
        <Button
          submits
          look={link.trim() === "" ? "plain" : "primary"}
          isDisabled={link.trim() === ""}
          isBusy={step.kind === "reading"}
        >
          {step.kind === "reading"
            ? "Checking …"
            : refusal === undefined
              ? "View invite"
              : "Try again"}
        </Button>
      </div>
    </Form>
  );
}

function unreadable(): InviteRefusal {
  return { kind: "refusal", reason: "relay unreachable", detail: "" };
}

interface PreviewProps {
  readonly preview: InvitePreview;
  readonly busy: boolean;
  readonly waitMs: number | undefined;
  readonly onBack: () => void;
  readonly onJoin: () => void;
}

function Preview({ preview, busy, waitMs, onBack, onJoin }: PreviewProps) {
  const nowMs = useNow(30_000);
  const isMine = preview.mine !== undefined;
  const isReader = preview.role === "reader";
  return (
    <div className="stack-loose">
      <div className="join-preview">
        <Avatar id={hueSeed(preview.space)} name={preview.space} size={56} />
        <div>
          <p className="join-space">
            <bdi>{preview.space}</bdi>
          </p>
          <p className="join-by">
            {isMine ? (
              "You are already in this space."
            ) : (
              <>
                <bdi>{preview.inviter}</bdi> {preview.asks ? "lets you ask to join" : "invites you"}{" "}
                {isReader ? "as reader" : `as ${roleWords(preview.role).toLowerCase()}`}.
              </>
            )}
          </p>
        </div>
      </div>
      <p className="join-fine">
        {preview.relay === undefined ? (
          "Directly, without a relay"
        ) : (
          <>
            Through the relay <bdi>{hostOf(preview.relay)}</bdi>
          </>
        )}
        {preview.expiresMs !== undefined && `; ${formatInviteExpiry(preview.expiresMs, nowMs)}`}.{" "}
        {preview.asks && !isMine && "Owners will see your name and can approve your request. "}
        {isReader
          ? "You will have read-only access. Members see your name."
          : "Members see your name and what you write here."}
      </p>
      {waitMs !== undefined && <JoinWait waitMs={waitMs} />}
      <div className="dialog-actions">
        <Button look="quiet" onPress={onBack} isDisabled={busy && waitMs === undefined}>
          Back
        </Button>
        <Button look="primary" onPress={onJoin} isBusy={busy} startsFocused>
          {isMine
            ? "Open"
            : preview.asks
              ? busy
                ? "Asking …"
                : "Ask to join"
              : busy
                ? "Joining …"
                : `Join ${preview.space}`}
        </Button>
      </div>
    </div>
  );
}

function hostOf(relay: string): string {
  return parseUrl(relay)?.host || relay;
}
