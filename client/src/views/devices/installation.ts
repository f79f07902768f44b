import { t } from "../../language/t.ts";
import { isInstalledApp } from "../../platform/installed.ts";

export interface Installation {
  /** Safari's storage rules apply, as in every browser on iOS. */
  readonly isWebKit: boolean;
  readonly isInstalled: boolean;
  /** A browser on an iPhone or iPad, where a new user should install before joining. */
  readonly installsFirst: boolean;
  readonly steps: string;
}

export function installation(): Installation {
  const { userAgent, maxTouchPoints } = navigator;
  const isWebKit = /iPhone|iPad|Macintosh/.test(userAgent) && !/Chrome\/|Firefox\//.test(userAgent);
  // An iPad's user agent says Macintosh, so detect it by touch support.
  const apple =
    maxTouchPoints > 0
      ? t("Tap Share, then Add to Home Screen.")
      : t("Choose File, then Add to Dock.");
  const isInstalled = isInstalledApp();
  return {
    isWebKit,
    isInstalled,
    installsFirst: isWebKit && maxTouchPoints > 0 && !isInstalled,
    steps: isWebKit
      ? apple
      : t("Open the browser’s menu and choose Install or Add to Home screen."),
  };
}
