# Previews use this file from the branch main, and the web page from their pull request.
name: shop
services:
  web:
    build: .
    command: [httpd, -f, -p, "8080", -h, /www]
    ports: ["8080:8080"]
    volumes: ["data:/www/data"]
    stop_grace_period: 1s
volumes:
  data:
