/** Rows of a list in Tasks and Agenda, in an app without a relay. */
import { assert, expect, it } from "vitest";
import { page } from "vitest/browser";
import { localDay } from "../../model/tasks/due-date.ts";
import { clock } from "../../platform/clock.ts";
import { Notices } from "../../ui/notices.tsx";
import "../../ui/theme.css";
import "../../ui/base.css";
import { AgendaView } from "../agenda/agenda-view.tsx";
import { openOfflineApp } from "../common/offline-app.contract.ts";
import { TasksView } from "./tasks-view.tsx";

const startup = { timeout: 30_000 };

async function openWithLists() {
  const { space, show } = await openOfflineApp();
  const lists = await space.lists();
  const create = (title: string, row: string) =>
    lists.create({
      title,
      columns: [
        { label: "Owner", type: "member" },
        { label: "Due", type: "date" },
        { label: "Status", type: "choice", choices: ["New", "Busy", "Done"] },
      ],
      rows: [
        {
          title: row,
          cells: {
            "note.Owner": space.members.get()[0].name,
            "note.Due": localDay(clock.now(), 1),
            "note.Status": "Busy",
          },
        },
      ],
    });
  await create("Shed", "Oil the gate");
  const beds = await create("Beds", "Sow leeks");
  assert(beds.kind === "saved");
  const status = async () => {
    const view = await lists.read({ note: beds.list });
    return view.kind === "shown" && view.rows[0].cells.get("note.Status");
  };
  return { show, status };
}

it("Tasks filters by list, and unticking a row restores its status", async () => {
  const { show, status } = await openWithLists();
  show(<TasksView />);
  const boxes = page.getByRole("checkbox");
  await expect.poll(() => boxes.all().length, startup).toBe(2);
  await page.getByRole("button", { name: "Filter" }).click();
  await page.getByRole("combobox", { name: "List" }).selectOptions("Beds");
  await expect.poll(() => boxes.all().length).toBe(1);
  await expect.element(page.getByRole("link", { name: "Sow leeks" })).toBeVisible();
  await boxes.click();
  await expect.poll(status, startup).toBe("Done");
  await boxes.click();
  await expect.poll(status, startup).toBe("Busy");
  await page.getByRole("button", { name: "Filter" }).click();
  await expect.poll(() => boxes.all().length).toBe(2);
});

it("Agenda finishes a row, and offers to undo that", async () => {
  const { show, status } = await openWithLists();
  show([<AgendaView key="agenda" list="agenda" />, <Notices key="notices" />]);
  await page.getByRole("checkbox", { name: /Sow leeks/u }).click(startup);
  await expect.poll(status, startup).toBe("Done");
  await page.getByRole("button", { name: "Undo" }).click();
  await expect.poll(status, startup).toBe("Busy");
});
