/**
 * Offers to turn on notifications after a first message or mention. It appears once per device, and
 * only if permission is undecided. The browser's prompt follows if the user accepts.
 */
import { useEffect, useState } from "react";
import { Bell, X } from "lucide-react";
import { t } from "../../language/t.ts";
import { oncePerDevice } from "../../platform/once.ts";
import { deviceKey, deviceValue } from "../../model/settings/notify-settings.ts";
import { Cell } from "../../platform/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { attention } from "../../ui/attention.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { BarLine } from "../common/bar-line.tsx";

const offering = oncePerDevice("skein.notify-offered");
/** Once seen, the offer stays in this tab, across spaces, until the user responds. */
const offer = new Cell<"none" | "unseen" | "seen" | "over">("none");

export function NotifyOffer() {
  const { app, show } = useAppNavigation();
  const state = useObservable(offer);
  // On a phone, the offer may be waiting behind another notice.
  const [isOnScreen, setOnScreen] = useState(false);
  const [words, setWords] = useState<HTMLElement | null>(null);
  useEffect(() => {
    if (words === null) return undefined;
    const observer = new ResizeObserver(() => setOnScreen(words.offsetWidth > 0));
    observer.observe(words);
    return () => observer.disconnect();
  }, [words]);
  const isLooking = useObservable(attention) && isOnScreen;
  // Check again when the user returns, because they may have decided in another tab or in Settings.
  useEffect(() => {
    void app.notifyPermission(false).then(
      (permission) => {
        const before = offer.get();
        if (before === "over") return;
        if (permission !== "default" || (before !== "seen" && offering.isDone())) offer.set("over");
        else if (isLooking) see();
        else if (before === "none") offer.set("unseen");
      },
      () => offer.set("over"),
    );
  }, [app, isLooking]);
  if (state === "none" || state === "over") return null;

  const switchOn = async () => {
    offer.set("over");
    const me = app.me.get();
    const isOn = (await app.notifyPermission(true)) === "granted" && me !== undefined;
    if (isOn) await app.setSetting(deviceKey(me.device), deviceValue("text"));
    showNotice(isOn ? t("Notifications are on for this device.") : t("Notifications stay off."), {
      label: t("Settings"),
      run: () => show({ kind: "settings", section: "notifications" }),
    });
  };
  return (
    <BarLine>
      <Bell size={16} aria-hidden />
      <span ref={setWords} className="trouble-words">
        {t("Get notified of new messages?")}
      </span>
      <Button size="small" onPress={() => attempt(switchOn(), t("That could not be saved."))}>
        {t("Notify me")}
      </Button>
      <IconButton label={t("No notifications")} onPress={() => offer.set("over")}>
        <X aria-hidden />
      </IconButton>
    </BarLine>
  );
}

function see(): void {
  offer.set("seen");
  offering.setDone();
}
