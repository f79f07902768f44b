# Preserves the addresses of IPv6 visitors, who otherwise share one rate limit. Needs Docker Engine 27
# and a host with IPv6. Run `docker compose down`, add this line to .env, and start again:
#
#   COMPOSE_FILE=compose.yaml:compose.ipv6.yaml

services:
  haproxy:
    environment:
      SKEIN_LISTEN: ":::8080"

networks:
  fleet:
    enable_ipv6: true
