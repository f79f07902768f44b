/** Shows who invites the user to what, and asks a new user for their name. */
import { type ReactNode, useState } from "react";
import { parseUrl } from "../../platform/parse-url.ts";
import type { InvitePreview } from "../../runtime/api/invites.ts";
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
  readonly waitMs: number | undefined;
  readonly onBack: () => void;
  readonly onJoin: () => void;
}

export function JoinPreview({ preview, waitMs, onBack, onJoin }: JoinPreviewProps): ReactNode {
  const app = useApp();
  const [asksName] = useState(app.me.get() === undefined);
  const [name, setName] = useState("");
  const lacksName = asksName && name.trim() === "";
  const joining = useAction(async () => {
    if (app.me.get() === undefined) await app.introduce(name.trim());
    onJoin();
  });
  const isBusy = joining.busy;
  const host = preview.relay && (parseUrl(preview.relay)?.host || preview.relay);
  return (
    <Form
      className="stack-loose"
      onSubmit={() => {
        if (!lacksName) joining.run();
      }}
    >
      <div className="join-preview">
        <Avatar id={hueSeed(preview.space)} name={preview.space} size={56} />
        <div>
          <p className="join-space">
            <bdi>{preview.space}</bdi>
          </p>
          <p className="join-by">
            {preview.mine === undefined ? (
              <>
                <bdi>{preview.inviter}</bdi> {offerText(preview)}.
              </>
            ) : (
              `You ${preview.isNote ? "already have this note" : "are already in this space"}.`
            )}
          </p>
        </div>
      </div>
      {asksName && <NewNameField value={name} onChange={setName} failed={joining.failed} />}
      <p className="join-fine">
        {preview.asks && "Owners will see your name and can approve your request. "}
        {preview.role === "reader"
          ? "You will have read-only access. Others there see your name."
          : "Others there see your name and what you write."}
        {host === undefined && " You will connect directly, without a relay."}
        {host !== undefined && host !== location.host && ` It is hosted at ${host}.`}
      </p>
      {waitMs !== undefined && <JoinWait waitMs={waitMs} />}
      <div className="dialog-actions">
        <Button look="quiet" onPress={onBack} isDisabled={isBusy && waitMs === undefined}>
          Back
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

function offerText({ isNote, asks, role }: InvitePreview): string {
  if (isNote) return `invites you to ${role === "reader" ? "read" : "edit"} this note`;
  return `${asks ? "lets you ask to join" : "invites you"} as ${role}`;
}

function actionText({ isNote, mine, asks, space }: InvitePreview, isBusy: boolean): string {
  if (isNote) return "Open the note";
  if (mine !== undefined) return "Open";
  if (asks) return isBusy ? "Asking …" : "Ask to join";
  return isBusy ? "Joining …" : `Join ${space}`;
}
