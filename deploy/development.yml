# To a development exchange what production.yml is to a production one. Nothing differs, but there must be a second file:
# docker-compose puts volumes in another order once it has merged two, so that the first of OWN_COMPOSE_FILES would renew
# PostgreSQL and the load balancer as well.
services: {oms: {}}
