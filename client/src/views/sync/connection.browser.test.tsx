/** A space's connection status in the sync panel. */
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, it } from "vitest";
import { page } from "vitest/browser";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { Network } from "../../engine/api/sync.ts";
import { Cell } from "../../platform/observable.ts";
import { SpaceContext, type AppNavigation, AppNavigationContext } from "../common/app-context.ts";
import { Connection } from "./connection.tsx";

let root: Root;
beforeEach(() => {
  document.body.innerHTML = '<div id="here"></div>';
  root = createRoot(document.querySelector("#here") ?? document.body);
});
afterEach(() => root.unmount());

function draw(ofDevice: Network, ofSpace: Network): void {
  const sync = new Cell({ network: ofSpace, coming: 0, devicesDirect: 0 });
  const app = { network: new Cell(ofDevice), relayOnly: new Cell(false) } as unknown as Engine;
  root.render(
    <AppNavigationContext value={{ app } as AppNavigation}>
      <SpaceContext value={{ sync } as unknown as Space}>
        <Connection />
      </SpaceContext>
    </AppNavigationContext>,
  );
}

const connected: Network = { kind: "connected", relay: "relay.test" };
const refused: Network = { kind: "refused", relay: "relay.test", code: 1, reason: "no room" };
const byHand = page.getByRole("button", { name: "Connect without the server" });

it("a space refused by its relay is not shown as connected just because another space is", async () => {
  draw(connected, refused);
  await expect.element(byHand).toBeVisible();
  expect(document.body.textContent).toContain("Refused: no room");
  await expect.element(page.getByRole("switch")).not.toBeChecked();
});

it("shows offline mode regardless of the space's previous status", async () => {
  draw({ kind: "off" }, connected);
  await expect.element(page.getByRole("switch")).toBeChecked();
  expect(document.body.textContent).toContain("Working offline");
  expect(byHand.query()).toBeNull();
});
