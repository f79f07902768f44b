/**
 * @public Former names, for programs written against earlier releases. The app does not import this
 * file, because its re-exports would put the channel actions into the first load.
 */
export { ChannelMenu, type ChannelMenuProps, ChannelOptions } from "./channel-options.tsx";

/** @public */
export {
  type ChannelActions,
  type ChannelActions as ChannelGestures,
  useChannelActions,
  useChannelActions as useChannelGestures,
} from "./channel-gestures.ts";
