/** Says why the app cannot run at this address or in this browser. */
import { t } from "../language/t.ts";
import { rich } from "../ui/rich.tsx";
import { type Obstacle, Page } from "./gate.tsx";

export function Gate({ obstacle }: { readonly obstacle: Obstacle }) {
  return obstacle.kind === "insecure" ? (
    <Page title={t("This address is not secure")}>
      <p>
        {rich(
          "Skein encrypts everything in the browser, which only works on a secure page. <b>{address}</b> is not one.",
          { address: `http://${obstacle.host}`, b: <b className="gate-host" dir="ltr" /> },
        )}
      </p>
      <h2>{t("Use one of these options")}</h2>
      <ul>
        <li>
          {rich("<b>On the same machine:</b> open {address}.", {
            b: <b />,
            address: <code dir="ltr">http://localhost:{portOf(obstacle.host)}</code>,
          })}
        </li>
        <li>
          {rich(
            "<b>Over HTTPS:</b> start the relay with {certificate} and {key}, or put it behind an HTTPS proxy.",
            { b: <b />, certificate: <code>SKEIN_TLS_CERT</code>, key: <code>SKEIN_TLS_KEY</code> },
          )}
        </li>
        <li>
          {rich("<b>Through a tunnel:</b> {command}, then open the first address.", {
            b: <b />,
            command: (
              <code dir="ltr">
                ssh -L {portOf(obstacle.host)}:localhost:{portOf(obstacle.host)}{" "}
                {nameOf(obstacle.host)}
              </code>
            ),
          })}
        </li>
      </ul>
    </Page>
  ) : (
    <Page title={t("This browser is not supported")}>
      <p>{t("Missing: {features}.", { features: obstacle.missing.join(", ") })}</p>
      <p>
        {t(
          "Use Chrome or Edge 123, Firefox 128, Safari or iOS 17.5, or later. If this is a private window, try a normal one.",
        )}
      </p>
    </Page>
  );
}

const portOf = (host: string): string => /:(\d+)$/.exec(host)?.[1] ?? "80";
const nameOf = (host: string): string => host.replace(/:\d+$/, "");
