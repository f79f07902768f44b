/** Shows who invites the user to what, and asks a new user for their name. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { parseUrl } from "../../platform/parse-url.ts";
import type { InvitePreview } from "../../engine/api/invites.ts";
import { rich } from "../../ui/rich.tsx";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { NewNameField } from "../common/new-name-field.tsx";
import { Form } from "../../ui/form.tsx";
import { hueSeed } from "../../ui/hue.ts";
import { useAction } from "../../ui/use-action.ts";
import { useApp } from "../common/app-context.ts";
import { JoinWait } from "./join-wait.tsx";

interface JoinPreviewProps {
  readonly preview: InvitePreview;
  readonly installFirst: ReactNode;
  readonly waitMs: number | undefined;
  readonly onBack: () => void;
  readonly onJoin: () => void;
}

export function JoinPreview({
  preview,
  installFirst,
  waitMs,
  onBack,
  onJoin,
}: JoinPreviewProps): ReactNode {
  const app = useApp();
  const [asksName] = useState(app.me.get() === undefined);
  const [name, setName] = useState(preview.returningName ?? "");
  const lacksName = asksName && name.trim() === "";
  const joining = useAction(async () => {
    if (app.me.get() === undefined) await app.introduce(name.trim());
    onJoin();
  });
  const isBusy = joining.busy;
  const host = preview.relay && (parseUrl(preview.relay)?.host || preview.relay);
  const offer = (
    <div className="join-preview">
      <Avatar id={hueSeed(preview.space)} name={preview.space} size={56} />
      <div>
        <p className="join-space">
          <bdi>{preview.space}</bdi>
        </p>
        <p className="join-by">{offerText(preview)}</p>
      </div>
    </div>
  );
  // A guest who opens one note needs no app, and a connection code does not outlast installing.
  if (installFirst && !preview.isNote && preview.relay !== undefined) {
    return (
      <div className="stack-loose">
        {offer}
        {installFirst}
      </div>
    );
  }
  return (
    <Form
      className="stack-loose"
      onSubmit={() => {
        if (!lacksName) joining.run();
      }}
    >
      {offer}
      {asksName && <NewNameField value={name} onChange={setName} failed={joining.failed} />}
      <p className="join-fine">
        {preview.asks && `${t("Owners will see your name and can approve your request.")} `}
        {preview.role === "reader"
          ? t("You will have read-only access. Others there see your name.")
          : t("Others there see your name and what you write.")}
        {host === undefined && ` ${t("You will connect directly, without a server.")}`}
        {host !== undefined &&
          host !== location.host &&
          ` ${t("It is hosted at {host}.", { host })}`}
      </p>
      {waitMs !== undefined && <JoinWait waitMs={waitMs} />}
      <div className="dialog-actions">
        <Button look="quiet" onPress={onBack} isDisabled={isBusy && waitMs === undefined}>
          {t("Back")}
        </Button>
        <Button
          submits
          look="primary"
          isDisabled={lacksName}
          isBusy={isBusy}
          startsFocused={!asksName}
        >
          {actionText(preview, isBusy)}
        </Button>
      </div>
    </Form>
  );
}

function offerText(preview: InvitePreview): ReactNode {
  const { isNote, asks, role, mine, inviter, returningName } = preview;
  if (mine !== undefined)
    return isNote ? t("You already have this note.") : t("You are already in this space.");
  const name = <bdi>{inviter}</bdi>;
  if (returningName !== undefined)
    return rich("{name} brings you back as {member}.", {
      name,
      member: <bdi>{returningName}</bdi>,
    });
  if (isNote)
    return role === "reader"
      ? rich("{name} invites you to read this note.", { name })
      : rich("{name} invites you to edit this note.", { name });
  if (asks)
    return {
      reader: rich("{name} lets you ask to join as reader.", { name }),
      editor: rich("{name} lets you ask to join, to read and write.", { name }),
      owner: rich("{name} lets you ask to join as owner.", { name }),
    }[role];
  return {
    reader: rich("{name} invites you as reader.", { name }),
    editor: rich("{name} invites you to read and write.", { name }),
    owner: rich("{name} invites you as owner.", { name }),
  }[role];
}

function actionText({ isNote, mine, asks, space }: InvitePreview, isBusy: boolean): string {
  if (isNote) return t("Open the note");
  if (mine !== undefined) return t("Open");
  if (asks) return isBusy ? t("Asking …") : t("Ask to join");
  return isBusy ? t("Joining …") : t("Join {space}", { space });
}
