/** Shows the system's notifications for new messages. */
import type { Feature } from "../../engine/feature.ts";
import type { NotifyPermission } from "../../platform/ports.ts";
import { chatFeature } from "../chat/feature.ts";

declare module "../../engine/engine.ts" {
  interface Engine {
    /** With `asks`, the browser may prompt for notifications, which requires a user gesture. */
    notifyPermission(asks: boolean): Promise<NotifyPermission>;
  }
}

export const notificationsFeature: Feature = {
  name: "notifications",
  needs: [chatFeature],
  tab: ({ device }) => ({
    async notifyPermission(asks) {
      const port = await device.platform.loadNotifications?.();
      if (port === undefined) return "missing";
      return asks ? port.ask() : port.permission();
    },
  }),
  loadLeader: () => import("./leader.ts"),
};
