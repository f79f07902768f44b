/** Replaces React Aria's locale modules in the build: see client/translation/react-aria.ts. */
import { direction, locale, t } from "../language/t.ts";

const current = { locale, direction };

/** @public */
export const getDefaultLocale = (): typeof current => current;

/** @public */
export const isRTL = (): boolean => direction === "rtl";

/** @public The only string of React Aria that the app's components use. */
export const overlayStrings = { [locale]: { dismiss: t("Dismiss") } };
