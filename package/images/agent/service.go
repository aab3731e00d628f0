package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/volumes"
)

var hosts = service.Hosts{Kubelet: "/etc/hosts", Own: service.HostsFile}

func prepareService(ctx context.Context, argument string) error {
	plan, err := service.Parse[service.Plan](argument)
	if err != nil {
		return err
	}
	mounts, err := volumes.ReadMounts()
	if err != nil {
		return err
	}
	missing, err := plan.Run(ctx, service.Pod{Home: service.HomeMount, Mounts: mounts, Hosts: hosts, DNS: service.OwnDNS(), Log: os.Stderr})
	if err != nil {
		return err
	}
	return tell(volumes.Report{Missing: missing})
}

func link(ctx context.Context, argument string) error {
	l, err := service.Parse[service.Link](argument)
	if err != nil {
		return err
	}
	ctx, cancel := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer cancel()
	return l.Run(ctx, service.OwnDNS(), hosts)
}

func once(ctx context.Context, seconds string, command []string) error {
	timeout, err := time.ParseDuration(seconds + "s")
	if err != nil {
		return err
	}
	code, err := service.Once(service.OnceFolder, os.Getenv(service.ChangeVariable), os.Stderr, func() (int, error) {
		return process.Init(ctx, command, timeout)
	})
	if err == nil {
		os.Exit(code)
	}
	return err
}

func rest(ctx context.Context) error {
	ctx, cancel := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer cancel()
	<-ctx.Done()
	return nil
}
