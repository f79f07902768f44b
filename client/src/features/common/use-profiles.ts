import type { App } from "../../runtime/api/app.ts";
import type { Profiles } from "../../runtime/profiles/api.ts";
import { laterOf } from "../../ui/later.tsx";

export const useProfiles = laterOf((app: App): Promise<Profiles> => app.profiles());
