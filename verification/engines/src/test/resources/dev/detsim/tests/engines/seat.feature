Feature: Seats
  Scenario: a seat is sold once
    Given two buyers of one seat
