import { openSkein } from "@skein/client/sdk/browser/index.ts";
import { exposeReplay } from "../replay.ts";

exposeReplay(async (doc, relay) => {
  const skein = await openSkein({ data: "bench", name: "Ana", relay });
  const space = await (location.hash ? skein.join(location.href) : skein.createSpace("Studio"));
  const provider = space.connect("session", doc);
  provider.on("error", reportError);
  await provider.whenSynced;
  return { invite: () => space.invite({ page: location.href }) };
});
