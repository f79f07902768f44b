/**
 * Advises Safari users on the welcome page to install first. The installed app has separate storage
 * and would otherwise have to be linked.
 */
import { t } from "../../language/t.ts";
import { linksDevice } from "../../model/places/place.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { installation } from "./installation.ts";

interface InstallHintProps {
  readonly link: string | undefined;
  /** Opens the form for pasting an invite. Undefined if it is open. */
  readonly onJoin: (() => void) | undefined;
}

export function InstallHint({ link, onJoin }: InstallHintProps) {
  const { isWebKit, isInstalled, installsFirst, steps } = installation();
  if (!isWebKit) return null;
  if (isInstalled) {
    return (
      <>
        {" "}
        <p className="field-hint">
          {rich(
            "<b>Already using Skein in your browser?</b> The installed app has its own storage. Choose “I have used Skein before” to get your spaces.",
            { b: <b /> },
          )}
        </p>
        {link === undefined && onJoin !== undefined && (
          <Button wide onPress={onJoin}>
            {t("Join with a link")}
          </Button>
        )}
      </>
    );
  }
  // The invite's own screen leads through installing.
  if (installsFirst && link !== undefined && !linksDevice(link)) return null;
  const copy = (text: string) =>
    void navigator.clipboard.writeText(text).then(
      () => showNotice(t("Link copied. Paste it in the installed app.")),
      () => showNotice(t("The link could not be copied.")),
    );
  return (
    <>
      <p className="field-hint">
        {rich(
          "<b>Install Skein first.</b> This browser erases a site’s data after seven days without a visit. {steps} Then continue in the installed app.",
          { steps, b: <b /> },
        )}
      </p>
      {link !== undefined && (
        <Button wide onPress={() => copy(link)}>
          {t("Copy the link for the installed app")}
        </Button>
      )}
    </>
  );
}
