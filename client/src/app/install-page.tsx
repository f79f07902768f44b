/**
 * Tells an invited iPhone user how to install the app. The invite stays in this page's address,
 * where the installed app starts. The page opens no storage and sends nothing.
 */
import { type ReactNode, useEffect } from "react";
import { t } from "../language/t.ts";
import { installation } from "../views/devices/installation.ts";
import { Announcer } from "../ui/announce.tsx";
import { Button } from "../ui/button.tsx";
import { copyText } from "../ui/clipboard.ts";
import { Mark } from "../ui/mark.tsx";
import { Notices, showNotice } from "../ui/notices.tsx";
import "../views/devices/install-dialog.css";
import "./first-minute.css";

const inviteLink = (): string => `${location.origin}/${location.hash}`;
const openInvite = (): void => location.replace(inviteLink());

function copyInvite(): void {
  void copyText(inviteLink()).then((isCopied) =>
    showNotice(
      isCopied
        ? t("Link copied. Paste it in the installed app.")
        : t("The link could not be copied."),
    ),
  );
}

export function InstallPage(): ReactNode {
  const { installsFirst, steps } = installation();
  useEffect(() => {
    // Someone passed on this page's address instead of the invite's.
    if (!installsFirst) openInvite();
  }, [installsFirst]);
  if (!installsFirst) return null;
  return (
    <>
      <main className="first">
        <div className="first-inner">
          <Mark size={44} />
          <h1 className="first-title">{t("Install Skein")}</h1>
          <ol className="install-steps">
            <li>{steps}</li>
            <li>{t("Open Skein from your Home Screen, and join there.")}</li>
          </ol>
          <p className="field-hint">
            {t(
              "If Add to Home Screen is missing, this page is inside another app. Choose Open in Safari from its menu, or copy the link into Safari.",
            )}
          </p>
          <p className="field-hint">
            {t(
              "If Skein is already installed, or opens without the invite, copy the link and choose “Join with a link” there.",
            )}
          </p>
          <Button wide onPress={copyInvite}>
            {t("Copy link")}
          </Button>
          <Button look="quiet" wide onPress={openInvite}>
            {t("Back")}
          </Button>
        </div>
      </main>
      <Notices />
      <Announcer />
    </>
  );
}
