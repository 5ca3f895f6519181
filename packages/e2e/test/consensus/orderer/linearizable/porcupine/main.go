// Reads a history of the key-value service as JSON from stdin, and writes the keys
// whose operations are not linearizable as JSON to stdout.
package main

import (
	"encoding/json"
	"log"
	"os"
	"sort"

	"github.com/anishathalye/porcupine"
)

// entry is the state of one key. Every write raises its version, so a write that
// takes effect twice shows even after a later put.
type entry struct {
	Version int
	Text    string
}

type input struct {
	Kind     string
	Key      string
	Text     string
	Expected string
}

// Each operation answers with the entry that it leaves behind.
var model = porcupine.Model{
	Init: func() interface{} { return entry{} },
	Step: func(state, in, out interface{}) (bool, interface{}) {
		next, operation := state.(entry), in.(input)
		switch operation.Kind {
		case "get":
		case "put":
			next = entry{next.Version + 1, operation.Text}
		case "append":
			next = entry{next.Version + 1, next.Text + operation.Text}
		case "cas":
			if next.Text == operation.Expected {
				next = entry{next.Version + 1, operation.Text}
			}
		default:
			log.Fatalf("unknown operation %q", operation.Kind)
		}
		return next == out.(entry), next
	},
}

func main() {
	var history []struct {
		Input  input
		Output entry
		Call   int64
		Return int64
	}
	if err := json.NewDecoder(os.Stdin).Decode(&history); err != nil {
		log.Fatal(err)
	}
	byKey := map[string][]porcupine.Operation{}
	for _, one := range history {
		operation := porcupine.Operation{Input: one.Input, Output: one.Output, Call: one.Call, Return: one.Return}
		byKey[one.Input.Key] = append(byKey[one.Input.Key], operation)
	}
	refused := []string{}
	for key, operations := range byKey {
		// This check has no timeout, so its result is never "unknown".
		if !porcupine.CheckOperations(model, operations) {
			refused = append(refused, key)
		}
	}
	sort.Strings(refused)
	if err := json.NewEncoder(os.Stdout).Encode(refused); err != nil {
		log.Fatal(err)
	}
}
