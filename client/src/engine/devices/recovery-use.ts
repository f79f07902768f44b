import type { PersonalSettings } from "../core/settings.ts";

/** The personal setting that the SDK writes before it reveals the recovery words. */
export const recoveryKey = "recovery";

/** Whether a program's user can have other devices, which need the keys of this one's spaces. */
export function usesRecovery(personal: PersonalSettings | undefined): boolean {
  return (
    personal?.core.identity().isFurther === true || personal?.bytesOf(recoveryKey) !== undefined
  );
}
