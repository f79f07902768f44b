/**
 * Warns when a space approaches its limit of logs (one per device), and lets an owner continue in a
 * copy of the space.
 */
import { type ReactNode, useState } from "react";
import { X } from "lucide-react";
import { limits } from "@skein/shared/protocol/limits.ts";
import { t } from "../../language/t.ts";
import { type CopiedSpace, ExportRefused } from "../../runtime/api/transfer.ts";
import type { Space } from "../../engine/space.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import { useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { beginWork } from "../common/work.ts";

export function DeviceLimitWarning({ used }: { readonly used: number }): ReactNode {
  const space = useSpace();
  const isOwner = useObservable(space.myRole) === "owner";
  const isFull = used >= limits.logsMax;
  const [dismissed, setDismissed] = useState<string>();
  const [toCopy, setToCopy] = useState<Space>();
  const key = `${space.tag} ${isFull}`;
  if (dismissed === key || !(isOwner || isFull)) return null;
  return (
    <BarLine weight="serious">
      <Shape of="alert" />
      <span className="trouble-words">
        <b>
          {isFull
            ? t(
                "This space has reached its limit of {limit, plural, one {# device} other {# devices}}.",
                { limit: limits.logsMax },
              )
            : t(
                "This space uses {used, number} of at most {limit, plural, one {# device} other {# devices}}.",
                { used, limit: limits.logsMax },
              )}
        </b>{" "}
        {t("Devices beyond the limit cannot sync.")}
        {!isOwner && ` ${t("Ask an owner to continue in a new space.")}`}
      </span>
      {isOwner && (
        <Button size="small" onPress={() => setToCopy(space)}>
          {t("Continue in a new space")}
        </Button>
      )}
      <IconButton label={t("Close")} onPress={() => setDismissed(key)}>
        <X aria-hidden />
      </IconButton>
      {toCopy && <CopyDialog space={toCopy} onClose={() => setToCopy(undefined)} />}
    </BarLine>
  );
}

function CopyDialog({
  space,
  onClose,
}: {
  readonly space: Space;
  readonly onClose: () => void;
}): ReactNode {
  const { app, go } = useAppNavigation();
  const draft = useFormDraft(`copy/${space.tag}`, { name: `${space.name.get()} 2` });
  const { name } = draft.values;
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const [copied, setCopied] = useState<CopiedSpace>();
  const isTooLong = new TextEncoder().encode(name.trim()).length > limits.nameBytesMax;
  const isValid = name.trim() !== "" && !isTooLong;
  const copy = async (): Promise<void> => {
    const unfinished = t(
      "Copying to “{name}” did not finish. Delete that space if it exists, and try again.",
      { name: name.trim() },
    );
    const work = beginWork(app, space, unfinished);
    setBusy(true);
    setProblem(undefined);
    try {
      setCopied(await app.copySpace(space, name.trim()));
      draft.discard();
    } catch (error) {
      setProblem(error instanceof ExportRefused ? error.message : unfinished);
    }
    work.end();
    setBusy(false);
  };
  return (
    <Dialog title={t("Continue in a new space")} onClose={() => isBusy || onClose()}>
      {copied === undefined ? (
        <Form className="dialog-content" onSubmit={() => void (isValid && !isBusy && copy())}>
          <p>
            {t(
              "Skein copies the notes, open channels and their files. You become their author, and messages start with the original author’s name. Members, private notes and conversations, reactions, poll votes and note history stay in this space, which does not change.",
            )}
          </p>
          <TextField
            label={t("Name")}
            value={name}
            onChange={(next) => draft.change({ name: next })}
            problem={isTooLong ? t("This name is too long.") : undefined}
            startsFocused
          />
          <FormError>{problem}</FormError>
          <div className="dialog-actions">
            <Button submits look="primary" isDisabled={!isValid} isBusy={isBusy}>
              {isBusy ? t("Copying …") : t("Copy")}
            </Button>
          </div>
        </Form>
      ) : (
        <div className="dialog-content">
          <output>
            {t("The copy is ready. Create an invite there and post it in this space.")}
            {copied.missing > 0 &&
              ` ${t("{count, plural, one {# file} other {# files}} could not be downloaded.", { count: copied.missing })}`}
            {copied.isBehind &&
              ` ${t("This device was not fully synced, so some changes may be missing.")}`}
          </output>
          <div className="dialog-actions">
            <Button
              look="primary"
              startsFocused
              onPress={() => go({ kind: "space", space: copied.tag, list: undefined })}
            >
              {t("Open the new space")}
            </Button>
          </div>
        </div>
      )}
    </Dialog>
  );
}
