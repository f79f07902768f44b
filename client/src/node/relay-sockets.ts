/** Opens sockets to relays, and tells a relay that dropped a connection from one that is unreachable. */
const reachableHosts = new Set<string>();

export function newTrackedSocket(address: string): WebSocket {
  const socket = new WebSocket(address);
  const { host } = new URL(address);
  let hasOpened = false;
  socket.addEventListener("open", () => {
    hasOpened = true;
    reachableHosts.add(host);
  });
  socket.addEventListener("error", () => {
    if (!hasOpened) reachableHosts.delete(host);
  });
  return socket;
}

/** Whether the latest attempt opened a socket, whatever became of it afterwards. */
export const isReachable = (relay: string): boolean => reachableHosts.has(new URL(relay).host);
