# An application with a database, a cache and a bucket. Steading generates the credentials, and docker uses their defaults.
name: notes
services:
  web:
    build: .
    ports: ["8000:8000"]
    environment:
      DATABASE_URL: postgres://postgres:${STEADING_SECRET_DB:-dev}@db/postgres
      REDIS_URL: redis://:${STEADING_SECRET_CACHE:-dev}@cache
      S3_URL: http://files:9000
      AWS_ACCESS_KEY_ID: ${STEADING_SECRET_FILES_ID:-dev}
      AWS_SECRET_ACCESS_KEY: ${STEADING_SECRET_FILES:-dev}
    depends_on:
      db: {condition: service_healthy}
      cache: {condition: service_started}
      files: {condition: service_started}
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: ${STEADING_SECRET_DB:-dev}
    volumes: ["db:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, -h, localhost]
  cache:
    image: redis:7
    command: redis-server --dir /data --requirepass ${STEADING_SECRET_CACHE:-dev}
    environment:
      REDIS_PASSWORD: ${STEADING_SECRET_CACHE:-dev} # for the backup recipe
    volumes: ["cache:/data"]
    x-steading:
      stores: [{name: cache, recipe: redis}]
  files:
    image: ghcr.io/steading-dev/store:0.11.0
    expose: [9000]
    environment:
      STORE_BUCKETS: notes
      AWS_ACCESS_KEY_ID: ${STEADING_SECRET_FILES_ID:-dev}
      AWS_SECRET_ACCESS_KEY: ${STEADING_SECRET_FILES:-dev}
    volumes: ["files:/data"]
volumes:
  db:
  cache:
  files:
