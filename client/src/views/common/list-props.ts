/** Props shared by the lists in the sidebar. */
import type { Place } from "../../model/places/place.ts";

export interface ListProps {
  readonly place: Place;
  /** On phones the list is a page and its title the page's heading. */
  readonly heading?: boolean;
}
