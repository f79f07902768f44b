/** Small dialogs: create a space, join a space, link a device, and list the keyboard shortcuts. */
import { t } from "../../language/t.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { shortcuts } from "../../ui/shortcuts.ts";
import { isPhone } from "../../ui/media.ts";
import { LinkDevice } from "../devices/link-device.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { JoinForm } from "../invites/join-form.tsx";
import { SpaceForm } from "./space-form.tsx";
import "./small-dialogs.css";

interface CloseProps {
  readonly onClose: () => void;
}

export function NewSpaceDialog({ onClose }: CloseProps) {
  const { go } = useAppNavigation();
  return (
    <Dialog title={t("New space")} onClose={onClose}>
      <div className="dialog-content">
        <SpaceForm
          onFounded={({ space, welcome }) => {
            onClose();
            // Back must lead to the new space's list, or its Invite would be the previous space's.
            if (isPhone()) go({ kind: "space", space, list: undefined });
            go(
              welcome === undefined
                ? { kind: "space", space, list: undefined }
                : { kind: "note", space, note: welcome },
            );
          }}
        />
      </div>
    </Dialog>
  );
}

export function JoinDialog({ onClose, link }: CloseProps & { readonly link: string | undefined }) {
  const { go } = useAppNavigation();
  return (
    <Dialog title={link === undefined ? t("Join a space") : t("You’re invited")} onClose={onClose}>
      <div className="dialog-content">
        <JoinForm
          link={link}
          startsFocused={link === undefined}
          onCancel={onClose}
          onJoined={(_, place) => {
            onClose();
            go(place);
          }}
        />
      </div>
    </Dialog>
  );
}

export function LinkDeviceDialog({
  onClose,
  link,
}: CloseProps & { readonly link: string | undefined }) {
  return (
    <Dialog title={t("Link a device")} onClose={onClose}>
      <div className="dialog-content">
        <LinkDevice link={link} onClose={onClose} />
      </div>
    </Dialog>
  );
}

export function ShortcutsDialog({ onClose }: CloseProps) {
  return (
    <Dialog title={t("Keyboard shortcuts")} size="wide" onClose={onClose}>
      <div className="dialog-content shortcuts">
        {shortcuts.map(({ title, rows }) => (
          <section key={title} aria-label={title}>
            <h3 className="panel-heading">{title}</h3>
            <dl>
              {rows.map(([keys, what]) => (
                <div key={keys} className="shortcut">
                  <dt>{what}</dt>
                  <dd dir="ltr">
                    {keys.split(" ").map((key) => (
                      <kbd key={key}>{key}</kbd>
                    ))}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </Dialog>
  );
}
