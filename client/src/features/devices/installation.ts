import { t } from "../../language/t.ts";

export interface Installation {
  /** Safari's storage rules apply, as in every browser on iOS. */
  readonly isWebKit: boolean;
  readonly isInstalled: boolean;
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
  return {
    isWebKit,
    isInstalled:
      matchMedia("(display-mode: standalone)").matches ||
      Reflect.get(navigator, "standalone") === true,
    steps: isWebKit
      ? apple
      : t("Open the browser’s menu and choose Install or Add to Home screen."),
  };
}
