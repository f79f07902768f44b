import { dateLocale } from "../../language/date-locale.ts";
import { t } from "../../language/t.ts";
import type { NoticePhrases } from "../../platform/push-port.ts";

/** The parts of a notice about an event, in the user's language. */
export const noticePhrases = (): NoticePhrases => ({
  locale: dateLocale(),
  moved: t("Event moved"),
  changed: t("Event changed"),
  cancelled: t("Event cancelled"),
  restored: t("Event restored"),
  confirmed: t("Event confirmed"),
  on: t("Event takes place"),
  off: t("Event does not take place"),
  untitled: t("Untitled"),
  ongoing: t("{date} and later dates", { date: "{date}" }),
  former: t("{date} (was {former})", { date: "{date}", former: "{former}" }),
  place: t("New place: {place}", { place: "{place}" }),
  noPlace: t("Place removed"),
});
