/** Lets an owner bring back a member who has lost everything, by a link or as a member who has joined again. */
import { Copy, Share2 } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { mayGiveRole } from "@skein/shared/space/membership.ts";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { copyShown } from "../../ui/clipboard.ts";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { FormError } from "../../ui/form.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { QrCode } from "../../ui/qr-code.tsx";
import { useAction } from "../../ui/use-action.ts";
import { useSpace } from "../common/app-context.ts";
import "../invites/invite-dialog.css";

interface BringBackDialogProps {
  /** The member who has lost their keys. */
  readonly member: MemberId;
  /** Set if they have already joined again. */
  readonly successor?: MemberId | undefined;
  readonly onClose: () => void;
}

export function BringBackDialog({ member, successor, onClose }: BringBackDialogProps): ReactNode {
  const { core, people } = useSpace();
  const [name] = useState(() => core.ownNameOf(member));
  const [isAllowed] = useState(() => mayGiveRole(core.membership.get(), core.me, member));
  const title = t("Bring {name} back", { name });
  if (isAllowed && successor !== undefined)
    return (
      <ConfirmDialog
        title={title}
        action={t("This is the same person")}
        look="primary"
        onConfirm={async () => {
          await people.replace(member, successor);
          showNotice(t("{name} is back.", { name }));
        }}
        onClose={onClose}
      >
        <p>
          {t("Anyone can join under any name. First ask {name} in person or by phone.", { name })}
        </p>
        <Consequences name={name} />
      </ConfirmDialog>
    );
  return (
    <Dialog title={title} size={isAllowed ? "wide" : "small"} onClose={onClose}>
      <div className="dialog-content">
        {isAllowed ? (
          <ByLink member={member} name={name} onClose={onClose} />
        ) : (
          <p>
            {t(
              "Only the primary owner can bring back an owner. The primary owner’s own role returns only with their passkey or recovery words.",
            )}
          </p>
        )}
      </div>
    </Dialog>
  );
}

function Consequences({ name }: { readonly name: string }): ReactNode {
  return (
    <>
      <p>
        {t(
          "{name} gets their role, mentions, tasks and answers back, and everyone sees that you vouched for them. Their old devices lose access, and open invite links end.",
          { name },
        )}
      </p>
      <p>
        {t(
          "Someone in each private conversation must add them again. Private notes and the primary owner’s role do not return.",
        )}
      </p>
    </>
  );
}

function ByLink({ member, name, onClose }: BringBackDialogProps & { readonly name: string }) {
  const space = useSpace();
  const invites = useObservable(space.invites.rows);
  const [link, setLink] = useState<{ readonly id: string; readonly url: string }>();
  const isBack = useObservable(space.members).some(
    ({ id }) => id !== member && id === space.core.personOf(member),
  );
  const creating = useAction(async () => {
    const made = await space.people.inviteSuccessor(member);
    if (made.kind === "failed") throw new Error(made.detail);
    setLink(made);
  });
  const invite = invites.find(({ id }) => id === link?.id);
  if (isBack)
    return (
      <>
        <output>{t("{name} is back.", { name })}</output>
        <div className="dialog-actions">
          <Button look="primary" startsFocused onPress={onClose}>
            {t("Done")}
          </Button>
        </div>
      </>
    );
  if (link !== undefined && !(invite?.revoked === true && invite.usesMade === 0))
    return <LinkToSend url={link.url} name={name} />;
  return (
    <>
      <p>
        {t(
          "Use this if {name} has lost their devices, and has neither a passkey nor recovery words.",
          { name },
        )}
      </p>
      <Consequences name={name} />
      {creating.failed && (
        <FormError>
          {t("The link could not be created. Try again when you are connected.")}
        </FormError>
      )}
      <div className="dialog-actions">
        <Button onPress={onClose}>{t("Cancel")}</Button>
        <Button look="primary" isBusy={creating.busy} onPress={creating.run}>
          {t("Create link")}
        </Button>
      </div>
    </>
  );
}

function LinkToSend({ url, name }: { readonly url: string; readonly name: string }): ReactNode {
  return (
    <div className="invite-link">
      <QrCode text={url} label={t("Link for {name}", { name })} />
      <div className="stack-loose">
        <TextField
          label={t("Link for {name}", { name })}
          value={url}
          isReadOnly
          hint={t(
            "Whoever uses this link becomes {name}, so send it only to them, outside Skein. It works once, for 7 days. The change is complete when you are next online after they join.",
            { name },
          )}
        />
        <div className="button-row">
          <Button
            look="primary"
            startsFocused
            icon={<Copy aria-hidden />}
            onPress={() => copyShown(url, t("Link copied."))}
          >
            {t("Copy link")}
          </Button>
          {"share" in navigator && (
            <Button
              icon={<Share2 aria-hidden />}
              // A rejection means that the user closed the share sheet.
              onPress={() => void navigator.share({ url }).catch(() => {})}
            >
              {t("Share")}
            </Button>
          )}
        </div>
      </div>
    </div>
  );
}
