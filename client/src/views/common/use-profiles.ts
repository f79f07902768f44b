import type { Engine } from "../../engine/engine.ts";
import type { Profiles } from "../../runtime/profiles/api.ts";
import { laterOf } from "../../ui/later.tsx";

export const useProfiles = laterOf((app: Engine): Promise<Profiles> => app.profiles());
