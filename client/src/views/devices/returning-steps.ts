/** The lazy entry of the onboarding steps for a user who already has an identity. */
export { Arriving } from "./arriving.tsx";
export { LinkDevice } from "./link-device.tsx";
export { WaysBack } from "./ways-back.tsx";
