/** A list of volunteers, and its import from a CSV file. */
import type { Page } from "@playwright/test";

const teams = ["Garden", "Kitchen", "Office"];
const statuses = ["New", "Active", "Away", "Former"];

/** Volunteer N is in each team and status in turn, and has `N % 10` hours. */
export function volunteersCsv(count: number): string {
  const lines = Array.from({ length: count }, (_, at) => {
    const number = at + 1;
    const day = `2027-03-${String((at % 28) + 1).padStart(2, "0")}`;
    const phone = `+44 20 7946 ${String(number).padStart(4, "0")}`;
    const cells = [teams[at % 3], statuses[at % 4], number % 10, day, at % 2 === 0, phone];
    return [`Volunteer ${number}`, ...cells, `Can help on shift ${number}`].join(",");
  });
  return ["Name,Team,Status,Hours,Start,Trained,Phone,Remarks", ...lines].join("\n");
}

/** The import dialog must be open. */
export async function importCsv(page: Page, title: string, csv: string): Promise<void> {
  const choosing = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Choose a zip or files" }).click();
  await (
    await choosing
  ).setFiles({ name: `${title}.csv`, mimeType: "text/csv", buffer: Buffer.from(csv) });
  await page.getByRole("button", { name: "Import", exact: true }).click();
  await page.getByRole("button", { name: "Done" }).click({ timeout: 900_000 });
}
