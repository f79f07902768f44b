/**
 * Receives what other apps share with Skein and hands it to the page that opens. It stays in memory, so nothing
 * unencrypted reaches the relay or the disk.
 */
import { registerRoute } from "workbox-routing";

const holdMs = 60_000;

export function routeShares(): void {
  let held: { readonly form: FormData; readonly release: () => void } | undefined;
  registerRoute(
    "/share",
    async ({ request, event }) => {
      const form = await request.formData().catch(() => new FormData());
      const { promise, resolve: release } = Promise.withResolvers<void>();
      held = { form, release };
      setTimeout(release, holdMs);
      event.waitUntil(promise);
      return Response.redirect("/#/share", 303);
    },
    "POST",
  );
  registerRoute("/share", async () => {
    const taken = held;
    held = undefined;
    taken?.release();
    return taken ? new Response(taken.form) : new Response(null, { status: 404 });
  });
}
