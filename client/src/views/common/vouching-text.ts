import { t } from "../../language/t.ts";

/** Says that an owner, `actor`, has replaced the member `former` with the member `name`. */
export const vouchingText = (
  actor: string,
  name: string,
  former: string,
  isSameName = name === former,
): string =>
  isSameName
    ? t("{actor} vouched that {name} is back on a new device", { actor, name })
    : t("{actor} vouched that {name} is {former} on a new device", { actor, name, former });
