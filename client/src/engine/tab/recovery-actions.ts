/** The actions that can need the recovery words or a passphrase, and so the word list and Argon2. */
export { wordsOf } from "@skein/shared/space/linking-secret.ts";
export { unlockSeed } from "../devices/custody.ts";
export { LiveDeviceManager } from "../devices/device-manager.ts";
export { beginLinking } from "../devices/linking.ts";
export { handOverToSenior, namePrimary, restrictInvites } from "../keys/ownership-changes.ts";
