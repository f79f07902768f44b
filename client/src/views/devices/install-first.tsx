/** Asks an invited iPhone user to install the app before joining, because it has its own storage. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { installPath } from "../../platform/installed.ts";
import { Button } from "../../ui/button.tsx";

interface InstallFirstProps {
  /** The invite link that this page was opened with. */
  readonly link: string;
  readonly onSkip: () => void;
}

export function InstallFirst({ link, onSkip }: InstallFirstProps): ReactNode {
  return (
    <>
      <p className="join-fine">
        {t(
          "Install Skein first, then join in the app. This browser erases your chats after seven days without a visit, and cannot notify you.",
        )}
      </p>
      <Button
        look="primary"
        wide
        onPress={() => location.replace(installPath + new URL(link).hash)}
      >
        {t("Install Skein")}
      </Button>
      <Button look="quiet" wide onPress={onSkip}>
        {t("Join in the browser")}
      </Button>
    </>
  );
}
