/** The devices of a space, as the sync panel lists them. */
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { Cell } from "../../platform/observable.ts";
import { SpaceContext, type AppNavigation, AppNavigationContext } from "../common/app-context.ts";
import { Devices } from "./sync-panel.tsx";

function drawn(unknownDevices: number): string {
  const space = { members: new Cell([]), sync: new Cell({ unknownDevices }) };
  return renderToStaticMarkup(
    <AppNavigationContext value={{ app: {} as Engine } as AppNavigation}>
      <SpaceContext value={space as unknown as Space}>
        <Devices />
      </SpaceContext>
    </AppNavigationContext>,
  );
}

it("the device list mentions a device whose owner is unknown", () => {
  expect(drawn(0)).not.toContain("unknown");
  expect(drawn(1)).toContain("1 unknown device: changes are stored and will appear once");
});
