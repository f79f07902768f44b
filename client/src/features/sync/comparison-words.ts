/** Formats a comparison of devices as a sentence, and a report without content, names or keys. */
import { t } from "../../language/t.ts";
import type { Comparison } from "../../runtime/api/sync.ts";
import { counted } from "../../model/text/list-words.ts";

export function comparisonSummary({ devices, isOver, documents, notAsked }: Comparison): string {
  if (devices.length === 0) return t("No other device is online to compare with.");
  const count = (verdict: string) => devices.filter((each) => each.verdict === verdict).length;
  const [same, different] = [count("same"), count("different")];
  if (different > 0) {
    const others = counted(different, "device shows", "devices show");
    return `${others} different content. If this device differs from all the others, reloading may fix it. See the report for details.`;
  }
  if (!isOver) return t("Comparing …");
  if (same < devices.length)
    return `${same} of ${counted(devices.length + notAsked, "device")} could be compared, and ${same === 1 ? "shows" : "show"} the same.`;
  if (notAsked > 0)
    return `${same} of ${counted(same + notAsked, "other device")} were checked and match this one in ${counted(documents, "document")}. Verify again to check others.`;
  const all = same === 1 ? t("The other device shows") : `All ${same} other devices show`;
  return `${all} the same as this one, in ${counted(documents, "document")}.`;
}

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

/** @public Former names, for programs written against earlier releases. */
export { comparisonSummary as verdictWords };
