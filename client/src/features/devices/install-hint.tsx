/**
 * Advises Safari users on the welcome page to install first. The installed app has separate storage
 * and would otherwise have to be linked.
 */
import { t } from "../../language/t.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { installation } from "./installation.ts";

export function InstallHint({ link }: { readonly link: string | undefined }) {
  const { isWebKit, isInstalled, steps } = installation();
  if (!isWebKit) return null;
  if (isInstalled) {
    return (
      <p className="field-hint">
        {rich(
          "<b>Already using Skein in your browser?</b> The installed app has its own storage. Link it as another device to get your spaces.",
          { b: <b /> },
        )}
      </p>
    );
  }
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
