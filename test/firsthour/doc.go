// Package firsthour does what a new user does after make up, with real containers and only the commands that the README names.
package firsthour
