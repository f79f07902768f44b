/** Centred dialogs and side sheets. The first paint does not need this module. */
import type { ReactNode } from "react";
import { Dialog as AriaDialog, Heading, Modal, ModalOverlay } from "react-aria-components";
import { X } from "lucide-react";
import { t } from "../language/t.ts";
import { IconButton } from "./button.tsx";
import { Covers } from "./covers.tsx";
import "./dialog.css";

export interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  readonly place?: "middle" | "side";
  readonly size?: "small" | "wide";
  readonly hidesTitle?: boolean;
}

/** Open as long as it is rendered. */
export function Dialog({
  title,
  onClose,
  children,
  place = "middle",
  size = "small",
  hidesTitle = false,
}: DialogProps) {
  return (
    <ModalOverlay
      className={`scrim scrim-${place}`}
      isOpen
      isDismissable
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
    >
      <Modal className={place === "side" ? "sheet" : `dialog dialog-${size}`}>
        <AriaDialog className="dialog-body" aria-label={title}>
          <Covers onClose={onClose} />
          {!hidesTitle && (
            <div className="dialog-head">
              <Heading slot="title" level={2} className="dialog-title">
                {title}
              </Heading>
              <IconButton label={t("Close")} keys="Esc" onPress={onClose}>
                <X aria-hidden />
              </IconButton>
            </div>
          )}
          {children}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  );
}
