/** The services behind the screens for devices and diagnostics. */
export { arrivalOf } from "../../engine/devices/arrival.ts";
export { ownDevices } from "../../engine/devices/own-devices.ts";
export { openWorkJournal } from "../../engine/devices/work-journal.ts";
export { spaceRelay } from "../../engine/relays/space-relay.ts";
export { diagnose } from "../../engine/tab/diagnostics.ts";
export { LiveRevocations } from "../../engine/tab/revocations.ts";
