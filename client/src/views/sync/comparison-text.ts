/** Formats a comparison of devices as a sentence, and a report without content, names or keys. */
import { t } from "../../language/t.ts";
import type { Comparison } from "../../engine/api/sync.ts";
import { counted } from "../../language/formatting.ts";

export function comparisonSummary({ devices, isOver, documents, notAsked }: Comparison): string {
  if (devices.length === 0) return t("No other device is online to compare with.");
  const count = (verdict: string) => devices.filter((each) => each.verdict === verdict).length;
  const [same, different] = [count("same"), count("different")];
  if (different > 0) {
    return t(
      "{different, plural, one {# device shows} other {# devices show}} different content. If this device differs from all the others, reloading may fix it. See the report for details.",
      { different },
    );
  }
  if (!isOver) return t("Comparing …");
  if (same < devices.length)
    return t(
      "{same} of {total, plural, one {# device} other {# devices}} could be compared, and {same, plural, one {shows} other {show}} the same.",
      { same, total: devices.length + notAsked },
    );
  if (notAsked > 0)
    return t(
      "{same} of {total, plural, one {# other device} other {# other devices}} were checked and match this one in {documents, plural, one {# document} other {# documents}}. Verify again to check others.",
      { same, total: same + notAsked, documents },
    );
  return t(
    "{same, plural, =1 {The other device shows} other {All # other devices show}} the same as this one, in {documents, plural, one {# document} other {# documents}}.",
    { same, documents },
  );
}

// Untranslated: a report for developers.
export function comparisonReport({ atMs, documents, devices, notAsked }: Comparison): string {
  const lines = devices.flatMap(({ replica, verdict, different }) => [
    `device ${replica}: ${verdict}`,
    ...different.map(
      ({ document, here, there }) => `  document ${document}: here ${here}, there ${there}`,
    ),
  ]);
  const when = new Date(atMs).toISOString();
  const first = `Skein, states compared at ${when}, ${documents} documents here`;
  if (notAsked > 0) lines.push(`not asked: ${counted(notAsked, "device")}`);
  return [first, ...lines].join("\n");
}
