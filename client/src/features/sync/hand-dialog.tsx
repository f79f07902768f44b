/**
 * Two people connect their devices where nothing else can tell these of each other: one shows a code, the
 * other enters it and shows one in return. By a camera, a cable, a messenger or aloud.
 */
import { useCallback, useEffect, useRef, useState } from "react";
import { Copy } from "lucide-react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Space } from "../../runtime/api/space.ts";
import type { HandAnswer } from "../../runtime/api/sync.ts";
import { QrCode } from "../../ui/qr-code.tsx";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { TextField } from "../../ui/field.tsx";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { handRefusalWords } from "./hand-words.ts";
import "./hand-dialog.css";

/** For a member, for somebody new, or in return. */
type CodeKind = "offered" | "invited" | "answered";

type Step =
  | { readonly kind: "begin" }
  | { readonly kind: CodeKind; readonly code: string }
  | { readonly kind: "connecting"; readonly name: string };

export interface HandDialogProps {
  readonly tag: SpaceTag;
  /** Who has just joined by a code answers it. */
  readonly given: string | undefined;
  readonly onClose: () => void;
}

export function HandDialog({ tag, ...props }: HandDialogProps) {
  const space = useApp().space(tag);
  return space === undefined ? null : <Steps space={space} {...props} />;
}

interface StepsProps extends Omit<HandDialogProps, "tag"> {
  readonly space: Space;
}

function Steps({ space, given, onClose }: StepsProps) {
  const { devicesDirect } = useObservable(space.sync);
  const mayWrite = useObservable(space.myRole) !== "reader";
  const before = useRef(devicesDirect);
  const [step, setStep] = useState<Step>({ kind: "begin" });
  const [text, setText] = useState("");
  const [busy, setBusy] = useState(given !== undefined);
  const [problem, setProblem] = useState<string>();

  useEffect(() => {
    if (devicesDirect <= before.current) return;
    tell("The devices are connected.");
    onClose();
  }, [devicesDirect, onClose]);

  const follow = useCallback((asking: Promise<HandAnswer>, kind: CodeKind) => {
    asking
      .catch((): HandAnswer => ({ kind: "refused", reason: "failed" }))
      .then((answer) => {
        setBusy(false);
        if (answer.kind === "refused") return setProblem(handRefusalWords[answer.reason]);
        setText("");
        setStep(answer.kind === "code" ? { kind, code: answer.code } : answer);
      })
      .catch(() => {});
  }, []);
  const ask = (asking: Promise<HandAnswer>, kind: CodeKind) => {
    setBusy(true);
    setProblem(undefined);
    follow(asking, kind);
  };

  useEffect(() => {
    if (given !== undefined) follow(space.takeHandCode(given), "answered");
  }, [given, space, follow]);

  return (
    <Dialog title="Connect without a relay" size="wide" onClose={onClose}>
      <div className="dialog-content">
        <p className="panel-quiet">{wordsOf(step)}</p>
        {"code" in step && <CodeCard code={step.code} />}
        {(step.kind === "begin" || step.kind === "offered" || step.kind === "invited") && (
          <form
            onSubmit={(event) => {
              event.preventDefault();
              if (text.trim() !== "" && !busy) ask(space.takeHandCode(text), "answered");
            }}
          >
            <TextField
              label="Code of the other device"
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
                  Enter
                </Button>
              }
            />
          </form>
        )}
        {step.kind === "begin" && (
          <div className="dialog-actions">
            {mayWrite && (
              <Button isDisabled={busy} onPress={() => ask(space.inviteByHand(), "invited")}>
                Make a code for somebody new
              </Button>
            )}
            <Button
              look="primary"
              isBusy={busy}
              startsFocused
              onPress={() => ask(space.makeHandCode(), "offered")}
            >
              Make a code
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
      <QrCode text={code} label="QR code of this device" />
      <TextField
        label="Code of this device"
        value={code}
        onChange={() => {}}
        isReadOnly
        after={
          <Button
            icon={<Copy aria-hidden />}
            onPress={() => {
              void copyText(code).then((copied) =>
                tell(copied ? "The code is on the clipboard." : "Copy it from the field, please."),
              );
            }}
          >
            Copy
          </Button>
        }
      />
    </div>
  );
}

function wordsOf(step: Step): string {
  switch (step.kind) {
    case "begin":
      return (
        "For two members in the same space whose devices can reach each other, in one network for " +
        "example, and have no relay. One of you makes a code, the other one enters it."
      );
    case "offered":
      return (
        "Give this code to the other person: it can be scanned, or sent in any way you have. They " +
        "enter it and have one for you in return. It is of no use to anybody outside the space."
      );
    case "invited":
      return (
        "Whoever has this code can join the space with it, so give it to that person alone. They " +
        "enter it in Skein where an invite link goes, and have a code for you in return."
      );
    case "answered":
      return "Now give this code back. The devices connect as soon as it was entered there.";
    case "connecting":
      return step.name === "" ? "Connecting …" : `Connecting with ${step.name} …`;
  }
}
