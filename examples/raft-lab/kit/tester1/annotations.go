package tester

// Annotations draw the course's timeline. Here they go to the node's log.

import (
	"log"
	"time"
)

func Annotate(tag, title, details string) { log.Println(tag, title, details) }

func AnnotatePoint(tag, title, details string)                    { Annotate(tag, title, details) }
func AnnotatePointColor(tag, title, details, _ string)            { Annotate(tag, title, details) }
func AnnotateContinuous(tag, title, details string)               { Annotate(tag, title, details) }
func AnnotateContinuousColor(tag, title, details, _ string)       { Annotate(tag, title, details) }
func AnnotateContinuousEnd(tag string)                            { Annotate(tag, "ends", "") }
func AnnotateInterval(tag string, _ int64, title, details string) { Annotate(tag, title, details) }
func AnnotateInfo(title, details string)                          { Annotate("info", title, details) }
func AnnotateInfoInterval(_ int64, title, details string)         { Annotate("info", title, details) }
func GetAnnotateTimestamp() int64                                 { return time.Now().UnixNano() }
func GetAnnotatorTimestamp() int64                                { return time.Now().UnixNano() }
