/**
 * A dialog that connects two devices without a relay by manual signalling. One user shows a code,
 * and the other enters it and shows a reply code. Codes can be passed by camera, cable, messenger
 * or voice.
 */
import { useCallback, useEffect, useRef, useState } from "react";
import { Copy } from "lucide-react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import type { HandAnswer } from "../../engine/api/sync.ts";
import { QrCode } from "../../ui/qr-code.tsx";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { copyShown } from "../../ui/clipboard.ts";
import { TextField } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { connectionCodeErrors } from "./connection-code-errors.ts";
import { Form } from "../../ui/form.tsx";
import "./hand-dialog.css";

/** A code for an existing member, an invite code for a new member, or a reply code. */
type CodeKind = "offered" | "invited" | "answered";

type Step =
  | { readonly kind: "begin" }
  | { readonly kind: CodeKind; readonly code: string }
  | { readonly kind: "connecting"; readonly name: string };

export interface ManualConnectDialogProps {
  readonly tag: SpaceTag;
  /** The invite code with which the user just joined. The dialog starts by replying to it. */
  readonly given: string | undefined;
  readonly onClose: () => void;
}

export function ManualConnectDialog({ tag, ...props }: ManualConnectDialogProps) {
  const space = useApp().space(tag);
  return space === undefined ? null : <Steps space={space} {...props} />;
}

interface StepsProps extends Omit<ManualConnectDialogProps, "tag"> {
  readonly space: Space;
}

function Steps({ space, given, onClose }: StepsProps) {
  const { devicesDirect } = useObservable(space.sync);
  const { invitableRole } = useObservable(space.ownership);
  const mayWrite = useObservable(space.myRole) !== "reader";
  const before = useRef(devicesDirect);
  const [step, setStep] = useState<Step>({ kind: "begin" });
  const [text, setText] = useState("");
  const [busy, setBusy] = useState(given !== undefined);
  const [problem, setProblem] = useState<string>();

  useEffect(() => {
    if (devicesDirect <= before.current) return;
    showNotice(t("The devices are connected."));
    onClose();
  }, [devicesDirect, onClose]);

  const follow = useCallback((asking: Promise<HandAnswer>, kind: CodeKind) => {
    asking
      .catch((): HandAnswer => ({ kind: "refused", reason: "failed" }))
      .then((result) => {
        setBusy(false);
        if (result.kind === "refused") return setProblem(connectionCodeErrors[result.reason]);
        setText("");
        setStep(result.kind === "code" ? { kind, code: result.code } : result);
      })
      .catch(() => {});
  }, []);
  const ask = (asking: Promise<HandAnswer>, kind: CodeKind) => {
    setBusy(true);
    setProblem(undefined);
    follow(asking, kind);
  };

  useEffect(() => {
    if (given !== undefined) follow(space.invites.takeHandCode(given), "answered");
  }, [given, space, follow]);

  return (
    <Dialog title={t("Connect without the server")} size="wide" onClose={onClose}>
      <div className="dialog-content">
        <p className="panel-quiet">{instructionsOf(step)}</p>
        {"code" in step && <CodeCard code={step.code} />}
        {(step.kind === "begin" || step.kind === "offered" || step.kind === "invited") && (
          <Form
            onSubmit={() => {
              if (text.trim() !== "" && !busy) ask(space.invites.takeHandCode(text), "answered");
            }}
          >
            <TextField
              label={t("Code from the other device")}
              value={text}
              onChange={(next) => {
                setText(next);
                setProblem(undefined);
              }}
              problem={problem}
              spellCheck={false}
              autoComplete="off"
              after={
                <Button submits isDisabled={text.trim() === ""} isBusy={busy}>
                  {t("Enter", { context: "submit a code" })}
                </Button>
              }
            />
          </Form>
        )}
        {step.kind === "begin" && (
          <div className="dialog-actions">
            {mayWrite && invitableRole !== undefined && (
              <Button
                isDisabled={busy}
                onPress={() => ask(space.invites.inviteByHand(), "invited")}
              >
                {t("Create an invite code")}
              </Button>
            )}
            <Button
              look="primary"
              isBusy={busy}
              startsFocused
              onPress={() => ask(space.invites.makeHandCode(), "offered")}
            >
              {t("Create a code")}
            </Button>
          </div>
        )}
      </div>
    </Dialog>
  );
}

function CodeCard({ code }: { readonly code: string }) {
  return (
    <div className="hand-code">
      <QrCode text={code} label={t("QR code of this device")} />
      <TextField
        label={t("This device’s code")}
        value={code}
        isReadOnly
        after={
          <Button icon={<Copy aria-hidden />} onPress={() => copyShown(code, t("Code copied."))}>
            {t("Copy")}
          </Button>
        }
      />
    </div>
  );
}

function instructionsOf(step: Step): string {
  switch (step.kind) {
    case "begin":
      return t(
        "Connect two devices in this space directly, for example on the same network. One of you creates a code and the other enters it.",
      );
    case "offered":
      return t(
        "Let the other person scan this code, or send it to them. They enter it and give you a reply code. It works only for members of this space.",
      );
    case "invited":
      return t(
        "Anyone with this code can join the space, so share it with that person only. They enter it as an invite link and give you a reply code.",
      );
    case "answered":
      return t("Give this reply code to the other person. The devices connect when they enter it.");
    case "connecting":
      return step.name === ""
        ? t("Connecting …")
        : t("Connecting with {name} …", { name: step.name });
  }
}
