/** Lists through the SDK and a synced folder. */
import { expect, it } from "vitest";
import { withFiles } from "../../support/synced-folder.ts";

const columns = [
  { name: "Amount", type: "number" },
  { name: "Code", type: "text" },
  { name: "Paid", type: "checkbox" },
] as const;

it("the SDK and a folder read and write the same rows", async () => {
  const { space, sync, read, write, move, note, id } = await withFiles({ "Other.md": "x" });
  const rows = async (list = "Orders") =>
    (await space.readList(list)).rows.map(({ title, cells }) => [title, ...Object.values(cells)]);
  await space.createList("Orders", columns);
  await sync();
  write("Orders/Twine.md", "---\nAmount: many\n---\n");
  await sync();
  const [seeds] = await space.addRows("Orders", [
    { title: "Seeds", cells: { Amount: 12.5, Code: "007" } },
  ]);
  await sync();
  expect(read("Orders/Seeds.md")).toContain('Amount: 12.5\nCode: "007"');

  write("Orders/Seeds.md", read("Orders/Seeds.md").replace("12.5", "-3"));
  await space.updateRow(seeds, { cells: { Paid: true } });
  await sync();
  const expected = [
    ["Twine", "many", null, false],
    ["Seeds", -3, "007", true],
  ];
  expect(await rows()).toEqual(expected);

  move("Orders.md", "Sales.md");
  move("Orders", "Sales");
  await sync();
  expect(await rows("Sales")).toEqual(expected);

  write("Copy.md", read("Sales.md"));
  write("Copy/Seeds.md", read("Sales/Seeds.md"));
  write("Other/Plain.md", "x");
  await sync();
  expect(await rows("Copy")).toEqual(expected.slice(1));
  expect(note("Plain")?.parent).not.toBe(
    (await space.notes()).find((each) => each.title === "Other")?.id,
  );
  expect(note("Twine")?.parent).toBe(id("Sales"));

  const misspelt = space.addRows("Sales", [{ title: "a" }, { cells: { Amout: 1 } }]);
  await expect(misspelt).rejects.toMatchObject({ code: "not-found" });
  await expect(space.readList("Plain")).rejects.toMatchObject({ code: "not-found" });
  expect(await rows("Sales")).toEqual(expected);
});
